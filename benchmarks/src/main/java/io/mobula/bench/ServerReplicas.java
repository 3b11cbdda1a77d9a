package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Measures one FastAPI application: called directly, as the replica of a deployment, and in Ray Serve. All three use the packages of Ray's environment. */
record ServerReplicas(PythonPeer ray, Folders folders, Timing timing, Results results) {
    private static final String PREFIX = "fastapi";

    private static final Benchmark RATE =
            Benchmark.rate(PREFIX + " x 32: requests", "POST of a small JSON document to one replica");
    private static final Benchmark DIRECT_RATE = Benchmark.rate(RATE.name() + ", direct", "the same to uvicorn alone");
    private static final Benchmark MEDIAN = Benchmark.millis(PREFIX + " x 1: median", "from a request to its answer");
    private static final Benchmark DIRECT_MEDIAN =
            Benchmark.millis(MEDIAN.name() + ", direct", "the same with uvicorn alone");
    private static final Benchmark ADDED =
            Benchmark.millis(PREFIX + " x 1: added latency", "the difference of the two, measured in turns");

    static final Part PART = new Part(
            List.of(RATE, DIRECT_RATE, MEDIAN, DIRECT_MEDIAN, ADDED),
            (bench, results) -> new ServerReplicas(bench.python(Peer.RAY), bench.folders(), bench.timing(), results)
                    .measureMobula());

    private static final HttpLoad MANY = new HttpLoad("/noop", 32);
    private static final HttpLoad ONE = new HttpLoad("/noop", 1);

    static Part on(PythonPeer ray) {
        return new Part(
                PART.rows(),
                (bench, results) -> HttpRuns.onRay(
                        ray,
                        "fastapi_app",
                        new ServerReplicas(ray, bench.folders(), bench.timing(), results)::measureRay));
    }

    private List<String> uvicorn(String port) {
        String application = folders.programs().resolve("server").toString();
        return List.of(
                ray.python().toString(),
                "-B",
                "-m",
                "uvicorn",
                "echo_app:app",
                "--app-dir=" + application,
                "--no-access-log",
                "--host=127.0.0.1",
                "--port=" + port);
    }

    private void measureMobula() throws IOException, InterruptedException {
        int direct = HttpLoad.freePort();
        Path folder = Files.createTempDirectory(folders.work(), PREFIX);
        String words = uvicorn("$PORT").stream().collect(Collectors.joining("\", \"", "[\"", "\"]"));
        String yaml = "deployments: {echo: {command: " + words + ", max-ongoing: 64}}\n";
        try (var _ = Server.start(uvicorn(Integer.toString(direct)), Map.of(), folder, "Uvicorn running")
                .at(direct)) {
            HttpRuns.deployed(folder, port -> yaml + "listen: {port: " + port + "}\n", port -> compare(port, direct));
        }
    }

    private void compare(int port, int direct) throws IOException {
        MANY.perSecond(direct, timing.warmUpSeconds());
        warmUp(port);
        for (int repeat = 0; repeat < timing.repeats(); repeat++) {
            results.add(DIRECT_RATE, MANY.perSecond(direct, timing.seconds()));
            results.add(RATE, MANY.perSecond(port, timing.seconds()));
            double alone = medianMillis(direct);
            double asReplica = medianMillis(port);
            results.add(DIRECT_MEDIAN, alone);
            results.add(MEDIAN, asReplica);
            results.add(ADDED, asReplica - alone);
        }
    }

    private void measureRay(int port) throws IOException {
        warmUp(port);
        for (int repeat = 0; repeat < timing.repeats(); repeat++) {
            results.add(RATE, MANY.perSecond(port, timing.seconds()));
            results.add(MEDIAN, medianMillis(port));
        }
    }

    private void warmUp(int port) throws IOException {
        MANY.perSecond(port, HttpRuns.WARM_UP_FACTOR * timing.warmUpSeconds());
        ONE.perSecond(port, 2 * timing.warmUpSeconds());
    }

    private double medianMillis(int port) throws IOException {
        return ONE.run(port, timing.seconds()).latencyMillis(0.5);
    }
}
