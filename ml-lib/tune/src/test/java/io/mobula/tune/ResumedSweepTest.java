package io.mobula.tune;

import static io.mobula.tune.Sweeps.learning;
import static io.mobula.tune.Sweeps.outcome;
import static io.mobula.tune.Sweeps.traced;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.log.RunFeed;
import io.mobula.run.record.RecordJournal;
import io.mobula.tune.SweepException.Code;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Trace;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Saved sweeps of embedded programs. */
class ResumedSweepTest {
    private static final Tuner<Config, Epoch> PLAIN =
            Sweeps.tuner().trials(6).concurrency(1).scheduler(Scheduler.asha(4, 1, 2));
    private static final Tuner<Config, Epoch> SAVED = PLAIN.resume();
    /** For a start whose trainable takes other notes, or is repaired. */
    private static final Tuner<Config, Epoch> KEEPING = PLAIN.ifChanged(IfChanged.KEEP);

    @TempDir
    private Path folder;

    /** The work captures this folder, so the journal must not lie in it. */
    @TempDir
    private Path notes;

    private Trace trace;
    private Mobula mobula;

    @BeforeEach
    void open() {
        trace = Trace.in(notes);
        mobula = connect();
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    private Run<?> run() {
        return Workflows.on(mobula).find("sweep.s-1").orElseThrow();
    }

    private Sweep<Config, Epoch> heldAt(int epoch) throws InterruptedException {
        Sweep<Config, Epoch> sweep = SAVED.start(mobula, "s", traced(4, trace, epoch));
        trace.await("held");
        return sweep;
    }

    private void assertResumesWithOneRepeatedEpoch() {
        var expected = PLAIN.fit(mobula, "s", learning(4));
        assertEquals(outcome(expected), outcome(KEEPING.fit(mobula, "s", traced(4, trace, 0))));
        assertEquals(Sweeps.reports(expected) + 1, trace.count("epoch"));
        assertEquals(
                outcome(expected), outcome(PLAIN.find(mobula, "s").orElseThrow().results()));
        assertEquals(RunStatus.State.SUCCEEDED, run().status().state());
    }

    private static void assertRefused(Code code, String text, Executable action) {
        SweepException refusal = assertThrows(SweepException.class, action);
        assertEquals(code, refusal.code());
        assertTrue(refusal.getMessage().contains(text), refusal::getMessage);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 7, 11})
    void continuesAfterItsSessionWasClosed(int epoch) throws Exception {
        heldAt(epoch);
        Sweep<Config, Epoch> found = PLAIN.find(mobula, "s").orElseThrow();
        Trace.until(
                () -> found.soFar().stream().mapToInt(r -> r.reports().size()).sum() == epoch - 1);
        close();
        open();
        assertEquals(RunStatus.State.PAUSED, run().status().state());
        assertRefused(Code.SWEEP_LOST, "is paused", PLAIN.find(mobula, "s").orElseThrow()::results);
        assertResumesWithOneRepeatedEpoch();
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "goal", "patience", "reports", "time"})
    void startingAFinishedSweepDoesNotEndItAgain(String limit) {
        var unlimited = Sweeps.tuner().trials(6).concurrency(1).resume();
        var tuner = switch (limit) {
            case "goal" -> unlimited.goal(1);
            case "patience" -> unlimited.patience(2);
            case "reports" -> unlimited.budget(2);
            case "time" -> unlimited.budget(Duration.ofNanos(1));
            default -> unlimited;
        };
        Trainable<Config, Epoch> constant = (_, trial) -> trial.report(new Epoch(0, 1));
        // A sweep without any report would fail, so the first trial gets its time.
        if (limit.equals("time")) unlimited.trials(1).fit(mobula, "s", constant);
        Results<Config, Epoch> first = tuner.fit(mobula, "s", constant);
        assertEquals(limit.equals("none"), Sweeps.reports(first) == 6);

        var feed = new RunFeed(RecordJournal.of(RunStorage.of(mobula)));
        long cursor = feed.present();
        assertEquals(outcome(first), outcome(tuner.fit(mobula, "s", constant)));
        assertEquals(List.of(), feed.after(cursor, Optional.empty()).events());
        assertEquals(6, Sweeps.reports(unlimited.fit(mobula, "s", constant)));
    }

    @Test
    void savesTheCheckpointThatAStoppedTrialAddsToItsLastReport() {
        var results = SAVED.keepCheckpoints(4).fit(mobula, "s", (config, trial) -> {
            for (int epoch = 1; ; epoch++) {
                try {
                    trial.report(new Epoch(epoch, config.rate() * epoch));
                } catch (TrialStopped stopped) {
                    trial.addCheckpoint(epoch);
                    throw stopped;
                }
            }
        });
        assertEquals(
                List.of(Optional.of(4), Optional.of(2), Optional.of(2), Optional.of(1), Optional.empty()),
                results.best(5).stream().map(Result::held).toList());
        assertEquals(
                outcome(results), outcome(PLAIN.find(mobula, "s").orElseThrow().results()));
    }

    /** Trials of width 1 throw, and those of width 2 diverge, each after a checkpoint of a wrong model. */
    private static Trainable<Config, Epoch> broken() {
        return (config, trial) -> {
            if (config.width() > 2) learning(4).run(config, trial);
            else {
                trial.report(new Epoch(0, 99), new Sweeps.Model(1, 99));
                if (config.width() == 1) throw new IOException("the share is not mounted");
                trial.report(new Epoch(1, Double.NaN));
            }
        };
    }

    @Test
    void failedTrialsRunAgainFromTheBeginningOnRequest() {
        var plain = Sweeps.tuner().trials(10).keepCheckpoints(10);
        var tuner = plain.ifChanged(IfChanged.KEEP);
        var first = tuner.resume().fit(mobula, "s", broken());
        assertEquals(
                Set.of(TrialStatus.FAILED, TrialStatus.DIVERGED),
                first.failures().stream().map(Result::status).collect(Collectors.toSet()));
        assertEquals(outcome(first), outcome(tuner.resume().fit(mobula, "s", learning(4))));

        var expected = outcome(plain.fit(mobula, "plain", learning(4)));
        assertEquals(expected, outcome(tuner.retryFailed().fit(mobula, "s", traced(4, trace, 0))));
        assertEquals(4L * first.failures().size(), trace.count("epoch"));
        close();
        open();
        assertEquals(expected, outcome(tuner.find(mobula, "s").orElseThrow().results()));
        assertEquals(expected, outcome(tuner.retryFailed().fit(mobula, "s", broken())));
    }

    @Test
    void failedTrialsOfAnAdaptiveSearchKeepTheirConfigurationsAndPassTheScheduler() {
        var tuner =
                Sweeps.tuner().trials(14).concurrency(1).search(Search.tpe()).scheduler(Scheduler.asha(4, 2, 2));
        var first = tuner.resume().fit(mobula, "s", broken());
        assertFalse(first.failures().isEmpty());
        var second = tuner.retryFailed().ifChanged(IfChanged.KEEP).fit(mobula, "s", learning(4));
        assertEquals(List.of(), second.failures());
        assertEquals(
                first.all().stream().map(Result::config).toList(),
                second.all().stream().map(Result::config).toList());
        for (var trial : second.all())
            assertEquals(
                    trial.status() == TrialStatus.COMPLETED ? 4 : 2,
                    trial.reports().size(),
                    trial::toString);
    }

    @Test
    void anotherProgramCanCancelItButNotRunIt() throws Exception {
        Sweep<Config, Epoch> sweep = heldAt(8);
        try (Mobula other = connect()) {
            assertRefused(Code.SWEEP_BUSY, "cancel sweep.s-1", () -> KEEPING.start(other, "s", learning(4)));
            assertThrows(WorkflowException.class, run()::delete);
            assertThrows(WorkflowException.class, run()::pause);
            Sweep<Config, Epoch> found = PLAIN.find(other, "s").orElseThrow();
            assertFalse(found.isDone());
            found.stop();
            assertEquals(outcome(sweep.results()), outcome(found.results()));
        }
        assertEquals(RunStatus.State.CANCELLED, run().status().state());
        assertThrows(WorkflowException.class, run()::retry);
        assertResumesWithOneRepeatedEpoch();
    }

    @Test
    void aPausedSweepCanBeCancelledAndDeletedWithAllItsData() throws Exception {
        heldAt(4);
        close();
        open();
        run().cancel();
        assertEquals(RunStatus.State.CANCELLED, run().status().state());
        assertEquals(List.of(), run().graph().nodes());
        run().delete();
        assertEquals(
                List.of("number/sweep.s"),
                RecordJournal.of(RunStorage.of(mobula)).list("", "").stream()
                        .map(Journal.Stream::name)
                        .filter(name -> !name.startsWith("fields/") && !name.startsWith("feed/"))
                        .toList());
        assertEquals(Optional.empty(), PLAIN.find(mobula, "s"));
        assertEquals(6, SAVED.seed(8).fit(mobula, "s", learning(4)).all().size());
    }

    @Test
    void trialsForWhichNoNodeIsThereAreNotSavedAsFailed() {
        var tuner = Sweeps.tuner().resume();
        tuner.trials(1).fit(mobula, "s", learning(2));
        assertRefused(
                Code.SWEEP_LOST,
                "PLACEMENT_INFEASIBLE",
                () -> tuner.trials(3).resources(Resources.cpus(1).gpus(64)).fit(mobula, "s", learning(2)));
        assertEquals(
                outcome(Sweeps.tuner().trials(3).fit(mobula, "s", learning(2))),
                outcome(tuner.trials(3).fit(mobula, "s", learning(2))));
    }

    @Test
    void theNumberOfTrialsCountsForAllStarts() {
        var tuner = Sweeps.tuner().resume();
        tuner.trials(3).fit(mobula, "s", traced(2, trace, 0));
        tuner.trials(3).fit(mobula, "s", traced(2, trace, 0));
        assertEquals(
                outcome(Sweeps.tuner().trials(5).fit(mobula, "s", learning(2))),
                outcome(tuner.trials(5).fit(mobula, "s", traced(2, trace, 0))));
        assertEquals(10, trace.count("epoch"));
    }

    @Test
    void addedTrialsCatchUpWithThoseAtHigherRungs() {
        SAVED.budget(8).fit(mobula, "s", learning(4));
        var lengths = SAVED.trials(8).fit(mobula, "s", learning(4)).all().stream()
                .map(r -> r.reports().size())
                .sorted()
                .toList();
        assertEquals(List.of(1, 1, 1, 1, 2, 2, 4, 4), lengths);
    }

    @Test
    void budgetsCountForAllStarts() {
        for (int budget : new int[] {3, 3, 6, 7})
            assertEquals(budget, Sweeps.reports(SAVED.budget(budget).fit(mobula, "s", learning(4))));
        assertEquals(7, Sweeps.reports(SAVED.budget(Duration.ofNanos(1)).fit(mobula, "s", learning(4))));
        assertEquals(outcome(PLAIN.fit(mobula, "s", learning(4))), outcome(SAVED.fit(mobula, "s", learning(4))));
    }

    @Test
    void changedOptionsAreRefusedAndChangeNothing() {
        SAVED.fit(mobula, "s", learning(4));
        RunStatus before = run().status();
        var space = SearchSpace.of(Config.class);
        Map.of(
                        "seed 7, but this program has 8",
                        SAVED.seed(8),
                        "search random",
                        SAVED.search(Search.quasiRandom()),
                        "scheduler asha(4, 1, 2)",
                        SAVED.scheduler(Scheduler.fifo()),
                        "started 6 trials",
                        SAVED.trials(5),
                        "space Config(rate=logUniform(0.001, 1.0), width=choice(",
                        Tuner.over(space.with(Config::rate, Domain.uniform(0, 1)))
                                .maximize(Epoch::score),
                        "objective maximize",
                        Tuner.over(space).minimize(Epoch::score),
                        "another metric",
                        Tuner.over(space).maximize(Epoch::epoch).seed(7).scheduler(Scheduler.asha(4, 1, 2)))
                .forEach((text, tuner) -> assertRefused(
                        Code.SWEEP_CHANGED, text, () -> tuner.resume().start(mobula, "s", learning(4))));
        assertEquals(before, run().status());
    }

    @Test
    void startsOverIfAllTrialsHaveFailed() {
        assertRefused(
                Code.SWEEP_FAILED,
                "NaN",
                () -> SAVED.fit(mobula, "s", (_, trial) -> trial.report(new Epoch(0, Double.NaN), "broken")));
        assertEquals(RunStatus.State.FAILED, run().status().state());
        assertEquals(outcome(PLAIN.fit(mobula, "s", learning(4))), outcome(SAVED.fit(mobula, "s", learning(4))));
    }

    @Test
    void onlyTheLastCheckpointOfTheBestTrialIsKept() {
        var tuner = Sweeps.tuner().trials(2);
        tuner.resume().fit(mobula, "s", (config, trial) -> {
            for (int epoch = 0; epoch < 2; epoch++)
                trial.report(new Epoch(epoch, config.rate()), new byte[1_000_000 + epoch]);
        });
        long kept = RecordJournal.of(RunStorage.of(mobula)).list("data/", "").stream()
                .mapToLong(Journal.Stream::sizeBytes)
                .sum();
        assertEquals(1, kept / 1_000_000);
        assertEquals(
                1_000_001,
                tuner.find(mobula, "s")
                        .orElseThrow()
                        .results()
                        .best()
                        .checkpoint(byte[].class)
                        .orElseThrow()
                        .length);
    }

    @Test
    void plainAndRefusedSweepsWriteNothing() {
        PLAIN.fit(mobula, "s", learning(4));
        assertThrows(IllegalArgumentException.class, () -> SAVED.start(mobula, "a/b", learning(4)));
        var refusal =
                assertThrows(IllegalStateException.class, () -> PLAIN.detached().start(mobula, "s", learning(4)));
        assertTrue(refusal.getMessage().contains("without a cluster"), refusal::getMessage);
        assertFalse(Files.exists(folder.resolve("home")));
    }
}
