package io.mobula.bench;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.api.resource.Strategy;
import io.mobula.discovery.SupervisorState;
import io.mobula.train.Progress;
import io.mobula.train.Report;
import io.mobula.train.Trainer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures how training scales from one worker to two, and how long it stands still after a {@code kill -9}. */
final class TrainingRuns {
    private static final Benchmark ONE = Benchmark.rate("train, 1 worker", "row learned");
    private static final Benchmark TWO = Benchmark.rate("train, 2 workers", "the same on two nodes");
    private static final Benchmark SPEED_UP = new Benchmark("train, speed-up", Unit.TIMES, "2 workers against 1");
    private static final Benchmark PROCESS =
            Benchmark.seconds("train, killed process", "from the kill until a new group of 2 has finished a step");
    private static final Benchmark NODE =
            Benchmark.seconds("train, killed node", "the same with the node and its processes");
    private static final Benchmark ELASTIC =
            Benchmark.seconds("train, killed node, elastic", "the same without a third node, until 1 worker goes on");
    static final List<Part> PARTS = List.of(
            new Part(List.of(ONE, TWO, SPEED_UP), (bench, results) -> scaling(bench.timing(), results)),
            kills(PROCESS),
            kills(NODE),
            kills(ELASTIC));

    private static final int PATIENCE_SECONDS = 120;

    private TrainingRuns() {}

    private static Part kills(Benchmark kill) {
        return new Part(List.of(kill), (bench, results) -> results.add(kill, secondsAfterKill(kill, bench.timing())))
                .repeated();
    }

    /** The sizes take turns, so that both meet the same state of the machine. The first round is the warm-up. */
    private static void scaling(Timing timing, Results results) throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.start(2, 1);
                Mobula mobula = Mobula.connect(cluster.options())) {
            rowsPerSecond(mobula, 2, 3 * timing.warmUpSeconds());
            var one = new double[timing.repeats()];
            var two = new double[timing.repeats()];
            for (int i = 0; i < timing.repeats(); i++) {
                one[i] = rowsPerSecond(mobula, 1, 2 * timing.seconds());
                two[i] = rowsPerSecond(mobula, 2, 2 * timing.seconds());
            }
            for (double rate : one) results.add(ONE, rate);
            for (double rate : two) results.add(TWO, rate);
            for (int i = 0; i < one.length; i++) results.add(SPEED_UP, two[i] / one[i]);
        }
    }

    private static double rowsPerSecond(Mobula mobula, int workers, double seconds)
            throws IOException, InterruptedException {
        try (var run = new Run(mobula, Trainer.workers(workers))) {
            long first = run.nextCheckpoint(0).step();
            long startNanos = System.nanoTime();
            long steps = run.nextCheckpoint(seconds).step() - first;
            return steps * TrainedNetwork.BATCH_ROWS / Timing.secondsSince(startNanos);
        }
    }

    private static double secondsAfterKill(Benchmark kill, Timing timing) throws IOException, InterruptedException {
        boolean elastic = kill.equals(ELASTIC);
        Trainer trainer = elastic ? Trainer.workers(1, 2) : Trainer.workers(2).retry(Retry.times(1));
        try (LocalCluster cluster = LocalCluster.start(kill.equals(NODE) ? 3 : 2, 1);
                Mobula mobula = Mobula.connect(cluster.options());
                var run = new Run(mobula, trainer)) {
            List<String> nodes = run.next(Progress.Started.class).nodes();
            Report last = run.nextCheckpoint(timing.warmUpSeconds());
            SupervisorState.Node node = cluster.nodes().stream()
                    .filter(each -> !each.control() && nodes.contains(each.name()))
                    .findFirst()
                    .orElseThrow(() -> new IOException("Only the control node has a worker: " + nodes));
            long rank = ((TrainedNetwork.Metrics) last.metrics().get(nodes.indexOf(node.name()))).process();
            ProcessHandle victim =
                    ProcessHandle.of(kill.equals(PROCESS) ? rank : node.pid()).orElseThrow();
            List<ProcessHandle> all =
                    Stream.concat(Stream.of(victim), victim.descendants()).toList();
            long startNanos = System.nanoTime();
            all.forEach(ProcessHandle::destroyForcibly);
            run.next(Progress.Started.class);
            run.next(Progress.Reported.class);
            return Timing.secondsSince(startNanos);
        }
    }

    /** A training run on a thread of its own. */
    private static final class Run implements AutoCloseable {
        /** The run's progress, and the exception that has ended it. */
        private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

        private final Thread thread;

        Run(Mobula mobula, Trainer trainer) {
            thread = Thread.ofPlatform().start(() -> {
                try {
                    var _ = trainer.strategy(Strategy.SPREAD)
                            .display(Trainer.Display.NONE)
                            .onProgress(events::add)
                            .fit(mobula, "bench", TrainedNetwork.create());
                } catch (RuntimeException e) {
                    if (!(e instanceof WaitInterruptedException)) events.add(e);
                }
            });
        }

        <P extends Progress> P next(Class<P> type) throws IOException, InterruptedException {
            while (true) {
                Object event = events.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
                if (event == null)
                    throw new IOException("The training made no progress for " + PATIENCE_SECONDS + " s");
                if (event instanceof RuntimeException e) throw new IOException(e.getMessage(), e);
                if (type.isInstance(event)) return type.cast(event);
            }
        }

        /** Waits for the first report with a checkpoint after this time. */
        Report nextCheckpoint(double seconds) throws IOException, InterruptedException {
            long startNanos = System.nanoTime();
            do next(Progress.Committed.class);
            while (Timing.secondsSince(startNanos) < seconds);
            return next(Progress.Reported.class).report();
        }

        @Override
        public void close() {
            thread.interrupt();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
