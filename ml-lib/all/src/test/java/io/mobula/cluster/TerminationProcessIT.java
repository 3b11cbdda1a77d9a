package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.resource.Resources;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.train.Result;
import io.mobula.train.Trainer;
import io.mobula.tune.Display;
import io.mobula.tune.Domain;
import io.mobula.tune.Results;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.tune.Sweep;
import io.mobula.tune.Trainable;
import io.mobula.tune.Tuner;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that get SIGTERM. */
@Tag("slow")
@Timeout(900)
class TerminationProcessIT {
    /** A node that waits for this limit fails its test. */
    private static final Duration NEVER = Duration.ofHours(1);

    private static final Duration TURN = Duration.ofSeconds(Boolean.getBoolean("tests.long") ? 60 : 0);
    private static final String[] NODES = {"node-1", "node-2", "node-3"};
    private static final int TRIALS = 4;

    @TempDir
    private Path dir;

    @TempDir
    private Path notes;

    private static Tuner<Map<String, Object>, Map<String, Object>> over(String name, Object... values) {
        return Tuner.over(SearchSpace.named(Map.of(name, Domain.choice(values))))
                .maximize("score")
                .search(Search.grid())
                .maxRetries(0)
                .display(Display.NONE);
    }

    /** Saves only on notice. It is slow until the word "go", and then runs to the number of epochs that follows that word. */
    private static Trainable<Map<String, Object>, Map<String, Object>> hashing(Trace trace) {
        return (config, trial) -> {
            int state = trial.checkpoint(Integer.class).orElse((Integer) config.get("seed"));
            for (int epoch = trial.iteration(); epoch < epochs(trace); epoch++) {
                if (epochs(trace) == Integer.MAX_VALUE) Thread.sleep(500);
                state = 31 * state + epoch;
                trace.note("trial " + trial.number());
                if (trial.shouldCheckpoint()) trial.report(Map.of("score", state), state);
                else trial.report(Map.of("score", state));
            }
        };
    }

    private static int epochs(Trace trace) {
        return trace.words().stream()
                .filter(word -> word.startsWith("go "))
                .map(word -> Integer.valueOf(word.substring("go ".length())))
                .findFirst()
                .orElse(Integer.MAX_VALUE);
    }

    private static void awaitCount(Trace trace, String word, long count) throws InterruptedException {
        while (trace.count(word) < count) Thread.sleep(100);
    }

    private static void awaitProgress(Trace trace) throws InterruptedException {
        for (int trial = 0; trial < TRIALS; trial++) {
            String word = "trial " + trial;
            awaitCount(trace, word, trace.count(word) + 2);
        }
    }

    /** Lets the trials end, and compares them with those of an undisturbed sweep. */
    private static void assertSameResult(
            Trace trace, Sweep<Map<String, Object>, Map<String, Object>> sweep, int maxRepeated) throws IOException {
        trace.note("go " + (trace.words().size() / 2 + 20));
        Results<?, ?> results = sweep.results();
        for (int trial = 0; trial < TRIALS; trial++) {
            long repeated = trace.count("trial " + trial) - epochs(trace);
            assertTrue(repeated <= maxRepeated, "trial " + trial + " has repeated " + repeated + " epochs");
        }
        try (Mobula calm = Mobula.connect(ConnectOptions.embedded().withDirectory(Path.of(trace.folder(), "calm")))) {
            assertEquals(outcome(over("seed", 1, 2, 3, 4).fit(calm, "calm", hashing(trace))), outcome(results));
        }
    }

    private static List<?> outcome(Results<?, ?> results) {
        return results.all().stream()
                .map(trial -> List.of(trial.status(), trial.attempts(), trial.reports()))
                .toList();
    }

    @Test
    void aSweepWhoseNodesAreTerminatedInTurnRepeatsNothing() throws Exception {
        Trace trace = Trace.in(notes);
        try (var machines = new Machines(dir, NEVER);
                Mobula mobula = machines.connect(3, 3)) {
            var sweep = over("seed", 1, 2, 3, 4).resume().start(mobula, "turns", hashing(trace));
            for (String node : NODES) {
                awaitProgress(trace);
                long nextNanos = System.nanoTime() + TURN.toNanos();
                if (node.equals("node-2")) machines.signal(node);
                else machines.signalAllProcesses(node);
                machines.awaitExit(node);
                machines.start(node);
                Thread.sleep(Duration.ofNanos(nextNanos - System.nanoTime()));
            }
            assertSameResult(trace, sweep, 0);

            machines.signalAllProcesses(NODES);
            machines.awaitExit(NODES);
        }
    }

    @Test
    void aDetachedSweepContinuesAfterAllNodesWereTerminatedTogether() throws Exception {
        Trace trace = Trace.in(notes);
        var tuner = over("seed", 1, 2, 3, 4).detached();
        try (var machines = new Machines(dir, Duration.ofSeconds(25))) {
            try (Mobula mobula = machines.connect(2, 1)) {
                var _ = tuner.start(mobula, "together", hashing(trace));
                awaitProgress(trace);
            }
            machines.signalAllProcesses("node-1", "node-2");
            machines.awaitExit("node-1", "node-2");
            machines.start("node-1", "node-2");
            try (Mobula mobula = machines.connect()) {
                assertSameResult(trace, tuner.find(mobula, "together").orElseThrow(), 1);
            }
        }
    }

    @Test
    void pythonTrialsAndRanksMoveWithoutRetries() throws Exception {
        Trace trace = Trace.in(notes);
        PythonProject code = Python.project(Path.of("src/test/resources/termination"), "python3");
        Resources worker = Resources.cpus(0.2).where("node in (node-2,node-3)");
        var tuner = over("trace", trace.folder()).resources(worker);
        try (var machines = new Machines(dir, NEVER);
                Mobula mobula = machines.connect(2, 1)) {
            var sweeps = List.of(
                    tuner.start(mobula, "alone", code.trainable("counting:trial")),
                    tuner.start(mobula, "child", code.trainable("counting:with_child")),
                    tuner.workers(2).start(mobula, "group", code.trainable("counting:trial")));
            CompletableFuture<Result<Object>> training = CompletableFuture.supplyAsync(
                    () -> Trainer.workers(2)
                            .resources(worker)
                            .display(Trainer.Display.NONE)
                            .fit(mobula, "ranks", code.trainLoop("counting:rank", Map.of("trace", trace.folder()))),
                    Thread::startVirtualThread);
            awaitCount(trace, "counts", 6);
            machines.start("node-3");

            machines.signalAllProcesses("node-2");
            machines.awaitExit("node-2");
            for (var sweep : sweeps) {
                assertEquals(1, sweep.results().best().value().orElseThrow());
                assertEquals(1, sweep.results().best().attempts());
            }
            assertEquals(List.of(true, true), training.get().values());
            assertEquals(0, training.get().restarts());
        }
    }

    @Test
    void aSecondSignalStopsAtOnceAndATaskCanFinishWithoutALeader() throws Exception {
        Trace trace = Trace.in(notes);
        try (var machines = new Machines(dir, NEVER);
                Mobula mobula = machines.connect(2, 1)) {
            var _ = mobula.task().onNode("node-1").submit(() -> {
                trace.note("held");
                Thread.sleep(NEVER);
            });
            ObjectRef<Long> task = mobula.task().onNode("node-2").maxRetries(0).submit(() -> trace.hold("held"));
            awaitCount(trace, "held", 2);
            do machines.signal("node-1");
            while (!machines.process("node-1").waitFor(Duration.ofSeconds(2)));
            machines.awaitExit("node-1");

            machines.signal("node-2");
            machines.awaitLine("node-2", "No leader of the control log answers");
            trace.note("go");
            assertTrue(task.get() > 0);
            machines.awaitExit("node-2");
        }
    }

    @Test
    void theOnlyNodeKeepsTheCheckpointsOfASweepForItsNextStart() throws Exception {
        Trace trace = Trace.in(notes);
        var tuner = over("seed", 1, 2, 3, 4).resources(Resources.cpus(0.5)).resume();
        try (var machines = new Machines(dir, Duration.ofSeconds(25))) {
            try (Mobula mobula = machines.connect(1, 1)) {
                var _ = tuner.start(mobula, "alone", hashing(trace));
                awaitProgress(trace);
                machines.signalAllProcesses("node-1");
                machines.awaitExit("node-1");
            }
            machines.start("node-1");
            try (Mobula mobula = machines.connect()) {
                assertSameResult(trace, tuner.start(mobula, "alone", hashing(trace)), 1);
            }
        }
    }
}
