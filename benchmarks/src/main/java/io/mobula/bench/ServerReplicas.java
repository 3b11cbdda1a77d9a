package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Measures one FastAPI application: called directly, as the replica of a deployment, and in Ray Serve. All three use the packages of Ray's environment. */
record ServerReplicas(PythonPeer ray, Folders folders, Timing timing, Results results) {
    /** The beginning of all names. They run only if {@code --only} has it, because they install Ray. */
    static final String PREFIX = "fastapi";

    private static final String RATE = PREFIX + " x 32: requests";
    private static final String DIRECT_RATE = RATE + ", direct";
    private static final String MEDIAN = PREFIX + " x 1: median";
    private static final String DIRECT_MEDIAN = MEDIAN + ", direct";
    private static final String ADDED = PREFIX + " x 1: added latency";

    static final List<Benchmark> ALL = List.of(
            new Benchmark(RATE, Unit.PER_SECOND, "POST of a small JSON document to one replica"),
            new Benchmark(DIRECT_RATE, Unit.PER_SECOND, "the same to uvicorn alone"),
            new Benchmark(MEDIAN, Unit.MILLISECONDS, "from a request to its answer"),
            new Benchmark(DIRECT_MEDIAN, Unit.MILLISECONDS, "the same with uvicorn alone"),
            new Benchmark(ADDED, Unit.MILLISECONDS, "the difference of the two, measured in turns"));

    /** As for other servers, the JIT compiler needs over 20 s on two cores. */
    private static final int WARM_UP_FACTOR = 10;

    private static final HttpLoad MANY = new HttpLoad("/noop", 32);
    private static final HttpLoad ONE = new HttpLoad("/noop", 1);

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

    void measureMobula() throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        int direct = HttpLoad.freePort();
        Path folder = Files.createTempDirectory(folders.work(), PREFIX);
        String words = uvicorn("$PORT").stream().collect(Collectors.joining("\", \"", "[\"", "\"]"));
        Path file = Files.writeString(
                folder.resolve("serve.yaml"),
                "listen: {port: %d}\ndeployments: {echo: {command: %s, max-ongoing: 64}}\n".formatted(port, words));
        try (var _ = Server.start(uvicorn(Integer.toString(direct)), Map.of(), folder, "Uvicorn running")
                        .at(direct);
                LocalCluster cluster = MobulaSystem.cluster();
                ChildProcess deploy = ChildProcess.command(cluster.environment(), "serve", "deploy", file.toString())) {
            var _ = deploy.finish();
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
    }

    void measureRay() throws IOException, InterruptedException {
        int port = HttpLoad.freePort();
        try (ChildProcess program = ray.program("fastapi_app", Integer.toString(port))) {
            program.lineWith("serving");
            TimeUnit.SECONDS.sleep(1); // Ray's proxy learns the route a moment later
            warmUp(port);
            for (int repeat = 0; repeat < timing.repeats(); repeat++) {
                results.add(RATE, MANY.perSecond(port, timing.seconds()));
                results.add(MEDIAN, medianMillis(port));
            }
        } catch (IOException e) {
            throw ray.withLastLogLine(e);
        }
    }

    private void warmUp(int port) throws IOException {
        MANY.perSecond(port, WARM_UP_FACTOR * timing.warmUpSeconds());
        ONE.perSecond(port, 2 * timing.warmUpSeconds());
    }

    private double medianMillis(int port) throws IOException {
        return ONE.run(port, timing.seconds()).latencyMillis(0.5);
    }
}
