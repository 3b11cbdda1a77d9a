package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Measures the routes of the programs {@code Serving.java}, {@code Batching.java} and {@code Keys.java}, and starts the servers of other parts. */
final class HttpRuns {
    /** A server warms up this many times as long as a microbenchmark. On two busy cores, the JIT compiler needs over 20 s for the code of a request. */
    static final int WARM_UP_FACTOR = 10;

    private static final int CLIENTS = 32;
    private static final int USERS = 1_000;

    /** The load of one row. */
    private record Case(Benchmark row, HttpLoad load) {}

    /** Measures a server while it listens at this port. */
    @FunctionalInterface
    interface Load {
        void run(int port) throws IOException, InterruptedException;
    }

    private static final Case ECHO = new Case(
            Benchmark.rate("HTTP requests", "POST of a small JSON document, over 32 connections"),
            new HttpLoad("/noop", CLIENTS));

    static final Part REQUESTS = part("Serving.java", List.of(ECHO), 1, WARM_UP_FACTOR);
    static final Part BATCHES = part("Batching.java", batches(), 1, 0.5);
    static final Part KEYS = part(
            "Keys.java",
            List.of(
                    byKey("none", "HTTP request to one of four replicas, without a key"),
                    byKey("header", "the same with a header as the key"),
                    byKey("field", "the same with a JSON field as the key"),
                    byKey("objects", "the same with a header as the key, and an object for each key")),
            4,
            1);

    private HttpRuns() {}

    static Part requestsOn(PythonPeer ray) {
        return new Part(
                List.of(ECHO.row),
                (bench, results) -> onRay(ray, "serve", port -> {
                    ECHO.load.perSecond(port, WARM_UP_FACTOR * bench.timing().warmUpSeconds());
                    inTurns(List.of(ECHO), port, bench.timing(), results);
                }));
    }

    /** Two models, each with and without batches. */
    private static List<Case> batches() {
        var cases = new ArrayList<Case>();
        for (String model : List.of("echo", "layer"))
            for (int clients : List.of(1, 8, 32)) {
                cases.add(batch(model, clients, "post", "request to a route without batches"));
                cases.add(batch(model, clients, "batched", "the same with batches that adapt to the load"));
                cases.add(batch(model, clients, "waiting", "the same with batches that wait 5 ms"));
            }
        return cases;
    }

    private static Case batch(String model, int clients, String route, String description) {
        return new Case(
                Benchmark.rate("batching: " + model + " x " + clients + ", " + route, description),
                new HttpLoad("/" + model + "/" + route, clients));
    }

    /** All these deployments get the same requests, and differ only in where they find the key. */
    private static Case byKey(String name, String description) {
        List<byte[]> requests = IntStream.range(0, USERS)
                .mapToObj(i ->
                        HttpLoad.request("/" + name, "X-User: u" + i + "\r\n", "{\"user\":\"u" + i + "\",\"x\":42}"))
                .toList();
        return new Case(Benchmark.rate("routing by key: " + name, description), new HttpLoad(requests, CLIENTS, ""));
    }

    /** @param warmUpFactor each case runs this many times as long as the warm-up of a microbenchmark, in each round of warm-up */
    private static Part part(String program, List<Case> all, int warmUpRounds, double warmUpFactor) {
        return new Part(all.stream().map(Case::row).toList(), (bench, results) -> {
            List<Case> cases = all.stream().filter(one -> bench.has(one.row)).toList();
            String source = bench.folders().programs().resolve(program).toString();
            int port = HttpLoad.freePort();
            try (LocalCluster cluster = LocalCluster.oneNode();
                    ChildProcess server = ChildProcess.plain(source, cluster.environment(), Integer.toString(port))) {
                server.lineWith("serving");
                for (int round = 0; round < warmUpRounds; round++)
                    for (Case one : cases)
                        one.load.perSecond(port, warmUpFactor * bench.timing().warmUpSeconds());
                inTurns(cases, port, bench.timing(), results);
            }
        });
    }

    /** The cases take turns, so that all meet the same state of the compiler. */
    private static void inTurns(List<Case> cases, int port, Timing timing, Results results) throws IOException {
        for (int repeat = 0; repeat < timing.repeats(); repeat++)
            for (Case one : cases) results.add(one.row, one.load.perSecond(port, timing.seconds()));
    }

    /** The rate, the median and the 99th percentile of a load. Their names follow this text. */
    static List<Benchmark> latencyRows(String prefix, String request) {
        return List.of(
                Benchmark.rate(prefix + ": requests", request),
                Benchmark.millis(prefix + ": median", "from a request to its answer"),
                Benchmark.millis(prefix + ": p99", "the same, 99th percentile"));
    }

    /** Warms up, and then fills the {@link #latencyRows}. */
    static void latencies(HttpLoad load, int port, List<Benchmark> rows, Timing timing, Results results)
            throws IOException {
        load.perSecond(port, timing.warmUpSeconds());
        for (int repeat = 0; repeat < timing.repeats(); repeat++) {
            HttpLoad.Answers answers = load.run(port, timing.seconds());
            results.add(rows.get(0), HttpLoad.checkedRate(answers));
            results.add(rows.get(1), answers.latencyMillis(0.5));
            results.add(rows.get(2), answers.latencyMillis(0.99));
        }
    }

    /** Deploys a file on a new node. The function gives the file's text for a port. */
    static void deployed(Path folder, IntFunction<String> yaml, Load load) throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        Path file = Files.writeString(folder.resolve("serve.yaml"), yaml.apply(port));
        try (LocalCluster cluster = LocalCluster.oneNode()) {
            ChildProcess.command(cluster.environment(), "serve", "deploy", file.toString())
                    .finish();
            load.run(port);
        }
    }

    /** Starts a service of {@code ray_side.py}. */
    static void onRay(PythonPeer ray, String service, Load load) throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        try (ChildProcess program = ray.start(service, Integer.toString(port))) {
            program.lineWith("serving");
            TimeUnit.SECONDS.sleep(1); // Ray's proxy learns the route a moment later
            load.run(port);
        }
    }
}
