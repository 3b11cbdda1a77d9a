package io.mobula.bench;

import io.mobula.bench.Bench.Measurement;
import io.mobula.bench.Results.Role;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Measures the same Python code on Mobula's Python workers and on Ray, with the interpreter and the packages of Ray. */
record PythonRuns(Bench.Options options, Folders folders, ShutdownGuard guard) {
    static final String PREFIX = "python";
    static final String SYNC = "python tasks sync";
    static final String ASYNC = "python tasks async";
    static final String IN = "python 100 MB in";
    static final String OUT = "python 100 MB out";
    static final String START = "python worker start";
    static final String LONG_SWEEP = "python sweep of 100 trials";
    static final String SHORT_SWEEP = "python sweep of 20 trials";

    private static final List<Benchmark> OF_TASKS = List.of(
            new Benchmark(SYNC, Unit.PER_SECOND, "empty task and its result, one at a time"),
            new Benchmark(ASYNC, Unit.PER_SECOND, "empty task, 1,000 at once"),
            new Benchmark(IN, Unit.MILLISECONDS, "task that sums a stored array"),
            new Benchmark(OUT, Unit.MILLISECONDS, "task that fills and returns an array, which stays on the node"),
            new Benchmark(START, Unit.MILLISECONDS, "new actor that needs scikit-learn, until its first answer"),
            new Benchmark(
                    LONG_SWEEP,
                    Unit.SECONDS,
                    "short scikit-learn trials; each system reuses its processes (`reuseProcesses`, `reuse_actors`)"),
            new Benchmark(
                    SHORT_SWEEP, Unit.SECONDS, "the same trials; a new process for each, as is the default of both"));

    static final List<Benchmark> ALL =
            Stream.concat(OF_TASKS.stream(), PythonRoute.ALL.stream()).toList();

    @FunctionalInterface
    private interface Program {
        void measureInto(Results results) throws IOException, InterruptedException;
    }

    List<Measurement> install(List<Peer> peers) throws IOException, InterruptedException {
        PythonPeer ray = PythonPeer.find(Peer.RAY, options.python(), folders);
        if (options.python().isEmpty()) ray.installAlso("scikit-learn");
        String[] arguments = Stream.concat(
                        Stream.of(options.selection().argument()), options.timing().arguments().stream())
                .toArray(String[]::new);
        var columns = new ArrayList<>(List.of(column("Mobula", Role.MOBULA, results -> {
            if (!options.selection().of(PythonRoute.ALL).isEmpty())
                new PythonRoute(ray.python(), folders, options.timing()).measureInto(results);
            if (options.selection().of(OF_TASKS).isEmpty()) return;
            var all = new ArrayList<>(List.of(arguments));
            all.addAll(List.of(
                    folders.programs().resolve(PREFIX).toString(), ray.python().toString()));
            try (LocalCluster cluster = MobulaSystem.cluster();
                    ChildProcess driver =
                            ChildProcess.java(PythonWork.class, cluster.environment(), all.toArray(String[]::new))) {
                driver.measureInto(results);
            }
        })));
        if (!peers.isEmpty())
            columns.add(column(ray.name(), Role.PEER, results -> ray.measure(results, PREFIX, arguments)));
        if (options.selection().has(LONG_SWEEP)) {
            var pool = new PythonPeer(
                    "process pool",
                    "",
                    ray.python(),
                    folders.programs().resolve("pool_sweep.py").toAbsolutePath(),
                    ray.errors());
            String trials = options.timing().equals(Timing.QUICK) ? "10" : "100";
            columns.add(column(
                    pool.title(),
                    Role.LIMIT,
                    results -> pool.measure(
                            results,
                            LONG_SWEEP,
                            trials,
                            String.valueOf(options.timing().starts()))));
        }
        return columns;
    }

    private Measurement column(String name, Role role, Program program) {
        return () -> {
            var results = new Results(name, role, System.err);
            guard.check();
            try {
                program.measureInto(results);
            } catch (IOException e) {
                guard.check();
                results.failed(PREFIX, e);
            }
            results.endLine();
            return results;
        };
    }
}
