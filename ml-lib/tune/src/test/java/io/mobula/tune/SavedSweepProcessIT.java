package io.mobula.tune;

import static io.mobula.tune.Sweeps.learning;
import static io.mobula.tune.Sweeps.outcome;
import static io.mobula.tune.Sweeps.traced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Cluster;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.api.spi.RunStorage;
import io.mobula.cluster.ProcessSignals;
import io.mobula.cluster.TestCluster;
import io.mobula.run.progress.ProgressReader;
import io.mobula.run.record.RecordJournal;
import io.mobula.tune.SweepException.Code;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Trace;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Saved and detached sweeps whose programs and nodes are killed. */
@Tag("slow")
class SavedSweepProcessIT {
    private static final Tuner<Config, Epoch> TUNER = Tuner.over(
                    SearchSpace.of(Config.class).with(Config::rate, Domain.uniform(0, 1)))
            .maximize(Epoch::score)
            .trials(3)
            .concurrency(1)
            .scheduler(Scheduler.asha(4, 3, 2))
            .retry(Retry.times(1).on(IOException.class))
            .display(Display.NONE);

    private static final Tuner<Config, Epoch> ADAPTIVE =
            TUNER.search(Search.tpe()).scheduler(Scheduler.fifo()).trials(16);

    /** The second epoch of a trial, which begins only when all earlier reports are on disk. */
    private static final int HELD = 5;

    private static TestCluster cluster;
    private static Results<Config, Epoch> expected;

    @TempDir
    private Path folder;

    /** Takes the kind of sweep, which is also its name, and the folder of the trace. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            try (Mobula mobula = Mobula.connect()) {
                tuner(arguments[0])
                        .display(Display.LINES)
                        .fit(mobula, arguments[0], traced(4, new Trace(arguments[1]), held(arguments[0])));
            }
        }
    }

    private static Tuner<Config, Epoch> tuner(String kind) {
        return kind.equals("detached") ? TUNER.detached() : (kind.equals("adaptive") ? ADAPTIVE : TUNER).resume();
    }

    /** The adaptive sweep is held when its search has begun to learn. */
    private static int held(String kind) {
        return kind.equals("adaptive") ? HELD + 12 * 4 + 1 : HELD;
    }

    @BeforeAll
    static void start() throws Exception {
        cluster = TestCluster.start(1, "mobula.driver.grace=4s");
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            expected = TUNER.fit(mobula, "plain", learning(4));
        }
    }

    @AfterAll
    static void stop() throws IOException {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({
        "embedded,KILL,1,''",
        "embedded,INT,1,again to continue",
        "adaptive,KILL,1,''",
        "attached,KILL,1,''",
        "detached,INT,0,The sweep continues"
    })
    @EnabledOnOs(value = OS.LINUX, disabledReason = "env cannot restore signals elsewhere")
    void survivesItsProgram(String kind, String signal, int repeated, String lastOutput) throws Exception {
        Trace trace = Trace.in(Files.createDirectory(folder.resolve("notes")));
        boolean embedded = kind.equals("embedded") || kind.equals("adaptive");
        ConnectOptions options = embedded ? ConnectOptions.embedded().withDirectory(folder) : cluster.options();
        var command = new ProcessBuilder(
                "env",
                "--default-signal=INT",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                kind,
                trace.folder());
        command.environment().keySet().removeIf(name -> name.startsWith("MOBULA_"));
        command.environment()
                .put("MOBULA_DIR", options.directory().orElseThrow().toString());
        options.address().ifPresent(address -> command.environment().put("MOBULA_ADDRESS", address));
        Process program = command.redirectErrorStream(true)
                .redirectOutput(folder.resolve("out").toFile())
                .start();
        try {
            Trace.until(() -> trace.count("held") > 0 || !program.isAlive());
            while (program.isAlive() && !Files.readString(folder.resolve("out")).contains(" ended, ")) Thread.sleep(10);
            if (program.isAlive()) ProcessSignals.send(signal, program); // else its output explains the failure
            program.waitFor();
        } finally {
            program.destroyForcibly();
        }
        String printed = Files.readString(folder.resolve("out"));
        assertTrue(trace.count("held") == 1 && printed.contains(lastOutput), printed);
        try (Mobula mobula = embedded ? Mobula.connect(options) : cluster.connect()) {
            Sweep<Config, Epoch> sweep = tuner(kind).start(mobula, kind, traced(4, trace, held(kind)));
            trace.note("go");
            var uninterrupted = kind.equals("adaptive") ? ADAPTIVE.fit(mobula, "plain", learning(4)) : expected;
            assertEquals(outcome(uninterrupted), outcome(sweep.results()));
            assertEquals(Sweeps.reports(uninterrupted) + repeated, trace.count("epoch"));
        }
    }

    @Test
    @Tag("drill")
    void aDetachedSweepContinuesWhenAllNodesWereKilled() throws Exception {
        Trace trace = Trace.in(folder);
        List<Cluster.Node> nodes;
        try (Mobula mobula = cluster.connect()) {
            nodes = mobula.cluster().nodes();
            ObjectRef<int[]> data = mobula.put(new int[400_000]);
            TUNER.detached()
                    .start(
                            mobula,
                            "crash",
                            (config, trial) -> traced(data.get().length / 100_000, trace, HELD)
                                    .run(config, trial));
        }
        trace.await("held");
        for (Cluster.Node node : nodes) cluster.kill(node.name());
        Trace.until(() -> trace.count("epoch") > HELD);
        try (Mobula mobula = cluster.connect()) {
            assertEquals(
                    outcome(expected),
                    outcome(TUNER.find(mobula, "crash").orElseThrow().results()));
            assertEquals(Sweeps.reports(expected) + 1, trace.count("epoch"));
        }
    }

    @Test
    void aDetachedSweepKeepsTheOptionsOfItsSearch() throws Exception {
        var tuner = Sweeps.tuner().search(Search.tpe()).trials(12).concurrency(1);
        try (Mobula mobula = cluster.connect()) {
            var guided = tuner.alsoMinimize(Epoch::epoch)
                    .learnFrom(tuner.trials(3).fit(mobula, "before", learning(1)))
                    .where(config -> config.width() != 2)
                    .startWith(List.of(new Config(0.01, 1)))
                    .patience(20)
                    .scheduler(Scheduler.hyperBand(3));
            assertEquals(
                    outcome(guided.fit(mobula, "guided", learning(3))),
                    outcome(guided.detached().fit(mobula, "guided", learning(3))));
        }
    }

    @Test
    void aDetachedSweepRunsItsFailedTrialsAgain() throws Exception {
        var tuner = Sweeps.tuner().trials(3).concurrency(1);
        try (Mobula mobula = cluster.connect()) {
            var first = tuner.detached().fit(mobula, "fixed", (config, trial) -> {
                trial.report(new Epoch(0, 99));
                if (trial.id().equals("trial-01")) throw new IOException("the share is not mounted");
            });
            assertEquals(1, first.failures().size());
            var second =
                    tuner.detached().retryFailed().ifChanged(IfChanged.KEEP).fit(mobula, "fixed", learning(2));
            assertEquals(List.of(), second.failures());
            assertEquals(
                    List.of(1, 2, 1),
                    second.all().stream().map(trial -> trial.reports().size()).toList());
        }
    }

    @Test
    void aPauseHoldsTheTrialsOfADetachedSweepAndARefCountsByItsValue() throws Exception {
        Trace trace = Trace.in(folder);
        try (Mobula mobula = cluster.connect()) {
            IntFunction<Trainable<Config, Epoch>> code = size -> {
                ObjectRef<int[]> data = mobula.put(new int[size]);
                return (config, trial) ->
                        traced(data.get().length / 100_000, trace, 2).run(config, trial);
            };
            Sweep<Config, Epoch> sweep = TUNER.detached().start(mobula, "paused", code.apply(400_000));
            trace.await("held");
            assertEquals(List.of(), TUNER.changes(mobula, "paused", code.apply(400_000)));
            var refusal = assertThrows(
                    SweepException.class, () -> TUNER.detached().start(mobula, "paused", code.apply(400_001)));
            assertEquals(Code.SWEEP_CHANGED, refusal.code());

            Run<?> run = Workflows.on(mobula).find("sweep.paused-1").orElseThrow();
            run.pause();
            RecordJournal journal = RecordJournal.of(RunStorage.of(mobula));
            var progress = new ProgressReader<>(run.id(), SweepProgress::new);
            Trace.until(() -> progress.refresh(journal)
                    .filter(now -> now.totals().toString().contains("end of the pause"))
                    .isPresent());
            trace.note("go");
            Trace.until(() -> sweep.soFar().getFirst().status() == TrialStatus.PAUSED);
            assertEquals(2, trace.count("epoch"));
            run.resume();
            assertEquals(outcome(expected), outcome(sweep.results()));
        }
    }

    @Test
    void aCancelledSweepContinuesDetachedOrInAProgram() throws Exception {
        Trace trace = Trace.in(folder);
        try (Mobula mobula = cluster.connect()) {
            int starts = 0;
            for (var tuner : List.of(TUNER.detached(), TUNER.resume(), TUNER.detached())) {
                int start = ++starts;
                Sweep<Config, Epoch> sweep =
                        tuner.ifChanged(IfChanged.KEEP).start(mobula, "turns", traced(4, trace, 4 * start - 2));
                Trace.until(() -> trace.count("held") == start);
                if (start == 1)
                    assertEquals(
                            Code.SWEEP_BUSY,
                            assertThrows(
                                            SweepException.class,
                                            () -> TUNER.ifChanged(IfChanged.KEEP)
                                                    .start(mobula, "turns", learning(4)))
                                    .code());
                Run<?> run = Workflows.on(mobula).find("sweep.turns-1").orElseThrow();
                assertEquals(RunStatus.State.RUNNING, run.status().state());
                run.cancel();
                assertEquals(List.of(), sweep.results().failures());
                assertEquals(RunStatus.State.CANCELLED, run.status().state());
            }
            Run<?> run = Workflows.on(mobula).find("sweep.turns-1").orElseThrow();
            run.retry();
            assertEquals(
                    outcome(expected),
                    outcome(TUNER.find(mobula, "turns").orElseThrow().results()));
            assertEquals(Sweeps.reports(expected) + starts, trace.count("epoch"));
            assertEquals(
                    Sweeps.reports(expected) + 4,
                    Sweeps.reports(
                            TUNER.trials(4).detached().ifChanged(IfChanged.KEEP).fit(mobula, "turns", learning(4))));
            run.delete();
            assertEquals(List.of(), RecordJournal.of(RunStorage.of(mobula)).list("data/sweep.turns", ""));
        }
    }
}
