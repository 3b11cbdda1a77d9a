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
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Kills all processes of a cluster with many live runs, and measures the time until the runs answer a signal. */
public final class RunRestarts {
    private static final int NODES = 3;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Signal<Integer> GO = Signal.of("go", Integer.class);

    private static final Workflow<Integer, Integer> WAITING =
            Workflow.durable("waiting", Integer.class, (w, number) -> w.task("echo", () -> number) + w.signal(GO));

    private RunRestarts() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 1 || !arguments[0].matches("[1-9]\\d{0,6}")) {
            System.err.println("Usage: RunRestarts RUNS, such as 10000.");
            System.exit(2);
        }
        String[] ids = new String[Integer.parseInt(arguments[0])];
        Path folder = DiskFolder.create().path();
        try (LocalCluster first = startCluster(folder)) {
            startRuns(first, ids);
            kill(first.process());

            long start = System.nanoTime();
            try (LocalCluster second = startCluster(folder)) {
                print("the nodes are up again", start);
                endRuns(second, ids, start);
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

    private static void endRuns(LocalCluster cluster, String[] ids, long startNanos) {
        try (Mobula mobula = Mobula.connect(cluster.options())) {
            Workflows workflows = Workflows.on(mobula);
            int last = ids.length - 1;
            check(signal(workflows, ids[last]), last);
            print("the youngest run has answered a signal with its result", startNanos);

            Run<?>[] runs = new Run<?>[last];
            RunSizes.inThreads(last, i -> runs[i] = signal(workflows, ids[i]));
            RunSizes.inThreads(last, i -> check(runs[i], i));
            print("all runs have answered", startNanos);
        }
    }

    private static void startRuns(LocalCluster cluster, String[] ids) {
        try (Mobula mobula = Mobula.connect(cluster.options())) {
            Workflows workflows = Workflows.on(mobula);
            Run<?>[] runs = new Run<?>[ids.length];
            long start = System.nanoTime();
            RunSizes.inThreads(ids.length, i -> runs[i] = workflows.start(WAITING, i));
            // The second step of a run is its wait for the signal.
            while (runs[ids.length - 1].steps().size() < 2) LockSupport.parkNanos(POLL.toNanos());
            for (int i = 0; i < ids.length; i++) ids[i] = runs[i].id();
            print(String.format(Locale.ROOT, "%,d runs have run a step and wait", ids.length), start);
        }
    }

    private static Run<Integer> signal(Workflows workflows, String id) {
        Run<Integer> run = workflows.find(WAITING, id).orElseThrow();
        run.send(GO, 1);
        return run;
    }

    private static void check(Run<?> run, int number) {
        if (!run.result().equals(number + 1)) throw new IllegalStateException(run + " has a wrong result");
    }

    private static void print(String event, long startNanos) {
        System.out.printf(Locale.ROOT, "%6.1f s  %s%n", Timing.secondsSince(startNanos), event);
    }
}
