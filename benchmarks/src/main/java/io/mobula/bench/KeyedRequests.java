package io.mobula.bench;

import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** Sends the same requests of 1,000 users to the deployments of the program {@code Keys.java}, which differ only in where they find the key. */
final class KeyedRequests {
    private static final int USERS = 1_000;
    private static final int CLIENTS = 32;

    /** The cases share most of their code, which the JIT compiler needs over 20 s for. */
    private static final int WARM_UP_FACTOR = 4;

    private record Case(Benchmark benchmark, String path) {
        HttpLoad load() {
            return new HttpLoad(
                    IntStream.range(0, USERS)
                            .mapToObj(i -> HttpLoad.request(
                                    path, "X-User: u" + i + "\r\n", "{\"user\":\"u" + i + "\",\"x\":42}"))
                            .toList(),
                    CLIENTS,
                    "");
        }
    }

    private static final List<Case> CASES = List.of(
            of("none", "HTTP request to one of four replicas, without a key"),
            of("header", "the same with a header as the key"),
            of("field", "the same with a JSON field as the key"),
            of("objects", "the same with a header as the key, and an object for each key"));

    static final List<Benchmark> ALL = CASES.stream().map(Case::benchmark).toList();

    private KeyedRequests() {}

    private static Case of(String name, String description) {
        return new Case(new Benchmark("routing by key: " + name, Unit.PER_SECOND, description), "/" + name);
    }

    /** The cases take turns, so that all meet the same state of the compiler. */
    static void measure(int port, List<Benchmark> chosen, Timing timing, Results results) throws IOException {
        List<Case> cases =
                CASES.stream().filter(one -> chosen.contains(one.benchmark)).toList();
        for (int round = 0; round < WARM_UP_FACTOR; round++)
            for (Case one : cases) one.load().perSecond(port, timing.warmUpSeconds());
        for (int repeat = 0; repeat < timing.repeats(); repeat++)
            for (Case one : cases) results.add(one.benchmark.name(), one.load().perSecond(port, timing.seconds()));
    }
}
