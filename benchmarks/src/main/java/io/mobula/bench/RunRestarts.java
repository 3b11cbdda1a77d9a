package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Kills all processes of a cluster with many live runs, and measures the time until the runs answer a signal. */
final class RunRestarts {
    private static final Benchmark UP =
            Benchmark.seconds("large restart: nodes are up", "three control nodes, with 10,000 waiting runs");
    private static final Benchmark FIRST =
            Benchmark.seconds("large restart: first answer", "of the youngest run to a signal");
    private static final Benchmark ALL =
            Benchmark.seconds("large restart: all answers", "all runs are signalled and have ended");
    static final Part PART = new Part(List.of(UP, FIRST, ALL), RunRestarts::measure);

    private static final int NODES = 3;
    private static final Duration POLL = Duration.ofMillis(100);

    /** A class of its own, so that nodes need not initialise the list of benchmarks. */
    private static final class Work {
        static final Signal<Integer> GO = Signal.of("go", Integer.class);
        static final Workflow<Integer, Integer> WAITING =
                Workflow.durable("waiting", Integer.class, (w, number) -> w.task("echo", () -> number) + w.signal(GO));
    }

    private RunRestarts() {}

    private static void measure(Harness bench, Results results) throws IOException {
        String[] ids = new String[bench.timing().size(10_000, 500)];
        Path folder = DiskFolder.create().path();
        try (LocalCluster first = startCluster(folder)) {
            startRuns(first, ids);
            kill(first.process());

            long start = System.nanoTime();
            try (LocalCluster second = startCluster(folder)) {
                results.add(UP, Timing.secondsSince(start));
                endRuns(second, ids, start, results);
            }
        }
    }

    private static LocalCluster startCluster(Path folder) throws IOException {
        return LocalCluster.startIn(folder, NODES, 2, Map.of(), "--control", Integer.toString(NODES));
    }

    private static void kill(ProcessHandle supervisor) {
        List<ProcessHandle> all =
                Stream.concat(Stream.of(supervisor), supervisor.descendants()).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(process -> process.onExit().join());
    }

    private static void endRuns(LocalCluster cluster, String[] ids, long startNanos, Results results) {
        try (Mobula mobula = Mobula.connect(cluster.options())) {
            Workflows workflows = Workflows.on(mobula);
            int last = ids.length - 1;
            check(signal(workflows, ids[last]), last);
            results.add(FIRST, Timing.secondsSince(startNanos));

            Run<?>[] runs = new Run<?>[last];
            RunSizes.inThreads(last, i -> runs[i] = signal(workflows, ids[i]));
            RunSizes.inThreads(last, i -> check(runs[i], i));
            results.add(ALL, Timing.secondsSince(startNanos));
        }
    }

    private static void startRuns(LocalCluster cluster, String[] ids) {
        try (Mobula mobula = Mobula.connect(cluster.options())) {
            Workflows workflows = Workflows.on(mobula);
            Run<?>[] runs = new Run<?>[ids.length];
            RunSizes.inThreads(ids.length, i -> runs[i] = workflows.start(Work.WAITING, i));
            // The second step of a run is its wait for the signal.
            while (runs[ids.length - 1].steps().size() < 2) LockSupport.parkNanos(POLL.toNanos());
            for (int i = 0; i < ids.length; i++) ids[i] = runs[i].id();
        }
    }

    private static Run<Integer> signal(Workflows workflows, String id) {
        Run<Integer> run = workflows.find(Work.WAITING, id).orElseThrow();
        run.send(Work.GO, 1);
        return run;
    }

    private static void check(Run<?> run, int number) {
        if (!run.result().equals(number + 1)) throw new IllegalStateException(run + " has a wrong result");
    }
}
