package io.mobula.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Compares the routes of the program {@code Batching.java}: two models, each with and without batches. */
final class BatchedRequests {
    private record Case(Benchmark benchmark, HttpLoad load) {}

    private static final List<Case> CASES = cases();
    static final List<Benchmark> ALL = CASES.stream().map(Case::benchmark).toList();

    private BatchedRequests() {}

    private static List<Case> cases() {
        var cases = new ArrayList<Case>();
        for (String model : List.of("echo", "layer"))
            for (int clients : List.of(1, 8, 32)) {
                cases.add(of(model, clients, "post", "request to a route without batches"));
                cases.add(of(model, clients, "batched", "the same with batches that adapt to the load"));
                cases.add(of(model, clients, "waiting", "the same with batches that wait 5 ms"));
            }
        return cases;
    }

    private static Case of(String model, int clients, String route, String description) {
        return new Case(
                new Benchmark("batching: " + model + " x " + clients + ", " + route, Unit.PER_SECOND, description),
                new HttpLoad("/" + model + "/" + route, clients));
    }

    /** The cases take turns, so that all meet the same state of the compiler. The first round is the warm-up. */
    static void measure(int port, List<Benchmark> chosen, Timing timing, Results results) throws IOException {
        List<Case> cases =
                CASES.stream().filter(one -> chosen.contains(one.benchmark)).toList();
        for (Case one : cases) one.load.perSecond(port, timing.warmUpSeconds() / 2);
        for (int repeat = 0; repeat < timing.repeats(); repeat++)
            for (Case one : cases) results.add(one.benchmark.name(), one.load.perSecond(port, timing.seconds()));
    }
}
