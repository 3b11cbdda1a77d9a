package io.mobula.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the benchmarks on Mobula, with all processes on this machine.
 *
 * @param programs the folder of the source files that are run as a user would run them
 */
record MobulaSystem(String name, Path programs) implements MeasuredSystem {
    private static final int CPUS = Runtime.getRuntime().availableProcessors();

    static LocalCluster cluster() throws IOException {
        return LocalCluster.start(1, CPUS);
    }

    private static void run(Class<?> main, List<String> arguments, Results results)
            throws IOException, InterruptedException {
        try (LocalCluster cluster = cluster();
                ChildProcess driver =
                        ChildProcess.java(main, cluster.environment(), arguments.toArray(String[]::new))) {
            driver.measureInto(results);
        }
    }

    @Override
    public void micro(Selection selection, Timing timing, Results results) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(selection.argument()));
        arguments.addAll(timing.arguments());
        run(MicroBenchmarks.class, arguments, results);
    }

    @Override
    public void actorStarts(Results results) throws IOException, InterruptedException {
        run(ActorStarts.class, List.of(), results);
    }

    @Override
    public void puts(int bytes, int count, Results results) throws IOException, InterruptedException {
        run(LargePuts.class, List.of(Integer.toString(bytes), Integer.toString(count)), results);
    }

    @Override
    public void start(Results results) throws IOException, InterruptedException {
        long start = System.nanoTime();
        try (LocalCluster cluster = cluster();
                ChildProcess driver = ChildProcess.plain(FirstResult.class.getName(), cluster.environment())) {
            driver.lineWith(FirstResult.DONE_LINE);
            results.add(Benchmark.START, Timing.secondsSince(start));
            results.add(Benchmark.MEMORY, ProcessMemory.idle(List.of(cluster.process(), driver.process())));
        }
    }

    void durableEmbedded(Selection selection, Timing timing, Results results) throws IOException, InterruptedException {
        try (DiskFolder folder = DiskFolder.create()) {
            durable(Benchmark.EMBEDDED, Map.of("MOBULA_DIR", folder.path().toString()), selection, timing, results);
        }
    }

    void durableReplicated(Selection selection, Timing timing, Results results)
            throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.startControlNodes(3, CPUS)) {
            durable(Benchmark.REPLICATED, cluster.environment(), selection, timing, results);
        }
    }

    private static void durable(
            String place, Map<String, String> environment, Selection selection, Timing timing, Results results)
            throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(place, selection.argument()));
        arguments.addAll(timing.arguments());
        try (ChildProcess driver =
                ChildProcess.java(DurableSteps.class, environment, arguments.toArray(String[]::new))) {
            driver.measureInto(results);
        }
    }

    void startEmbedded(Results results) throws IOException {
        long start = System.nanoTime();
        try (ChildProcess driver = ChildProcess.plain(FirstResult.class.getName(), Map.of())) {
            driver.lineWith(FirstResult.DONE_LINE);
            results.add(Benchmark.EMBEDDED_START, Timing.secondsSince(start));
        }
    }

    @Override
    public void sweeps(int trials, int reports, int rounds, Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = cluster();
                ChildProcess driver = ChildProcess.plain(
                        programs.resolve("Sweep.java").toString(),
                        cluster.environment(),
                        Integer.toString(trials),
                        Integer.toString(reports),
                        Integer.toString(rounds))) {
            driver.measureInto(results);
        }
    }

    @Override
    public void serving(Timing timing, Results results) throws IOException {
        int port = HttpLoad.freePort();
        try (LocalCluster cluster = cluster();
                ChildProcess server = ChildProcess.plain(
                        programs.resolve("Serving.java").toString(), cluster.environment(), Integer.toString(port))) {
            server.lineWith("serving");
            HttpLoad.measure(port, timing, results);
        }
    }

    void routingByKey(List<Benchmark> chosen, Timing timing, Results results) throws IOException {
        int port = HttpLoad.freePort();
        try (LocalCluster cluster = cluster();
                ChildProcess server = ChildProcess.plain(
                        programs.resolve("Keys.java").toString(), cluster.environment(), Integer.toString(port))) {
            server.lineWith("serving");
            KeyedRequests.measure(port, chosen, timing, results);
        }
    }

    void batching(List<Benchmark> chosen, Timing timing, Results results) throws IOException {
        int port = HttpLoad.freePort();
        try (LocalCluster cluster = cluster();
                ChildProcess server = ChildProcess.plain(
                        programs.resolve("Batching.java").toString(), cluster.environment(), Integer.toString(port))) {
            server.lineWith("serving");
            BatchedRequests.measure(port, chosen, timing, results);
        }
    }
}
