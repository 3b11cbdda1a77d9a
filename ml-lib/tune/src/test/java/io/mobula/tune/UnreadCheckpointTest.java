package io.mobula.tune;

import static io.mobula.tune.Sweeps.forgetful;
import static io.mobula.tune.Sweeps.learning;
import static io.mobula.tune.Sweeps.outcome;
import static io.mobula.tune.Sweeps.stateless;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.tune.Sweeps.Model;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials that save checkpoints, and never read them. */
class UnreadCheckpointTest {
    private static final Tuner<Config, Epoch> ASHA = Sweeps.tuner().trials(4).scheduler(Scheduler.asha(4, 1, 2));

    @TempDir
    private Path home;

    private Mobula mobula;

    @BeforeEach
    void open() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private void assertLearns(Tuner<Config, Epoch> tuner, int epochs, Trainable<Config, Epoch> trainable) {
        assertEquals(
                outcome(tuner.fit(mobula, "reading", learning(epochs))), outcome(tuner.fit(mobula, "s", trainable)));
    }

    @Test
    void theOnlyReportAfterAPauseCounts() {
        assertLearns(ASHA, 2, stateless(2));
    }

    @Test
    void aLoopFromZeroThatCatchesExceptionsHasTheRightResults() {
        assertLearns(ASHA, 4, (config, trial) -> {
            for (int epoch = 0; epoch < 4; epoch++) {
                Model model = Model.after(epoch + 1, config);
                try {
                    trial.report(new Epoch(epoch, model.knowledge()), model);
                } catch (RuntimeException _) {
                    trial.prune();
                }
            }
        });
    }

    @Test
    void aTrialDoesNotGiveUpBecauseOfAForgottenState() {
        assertLearns(ASHA, 4, (config, trial) -> {
            for (Model model = Model.after(1, config); ; model = model.step(config)) {
                if (model.steps() <= trial.iteration()) trial.prune();
                trial.report(new Epoch(trial.iteration(), model.knowledge()), model);
            }
        });
    }

    @Test
    void theCodeAfterTheLoopHasItsStateAfterAPauseAtTheLastReport() throws IOException {
        String exports = home.toString();
        var tuner = Sweeps.tuner().trials(2).concurrency(1).scheduler(Scheduler.populationBased(6, 3, "rate"));
        var results = tuner.fit(mobula, "s", (config, trial) -> {
            Model model = Model.empty();
            while (trial.iteration() < 3) {
                model = model.step(config);
                trial.report(new Epoch(trial.iteration(), model.knowledge()), model);
            }
            Files.writeString(Path.of(exports, trial.id()), model.steps() + " steps");
        });
        for (var trial : results.all()) assertEquals("3 steps", Files.readString(home.resolve(trial.id())));
    }

    @Test
    void allWorkersRunFromTheStart() {
        assertLearns(ASHA.trials(2).workers(2).resources(Resources.cpus(0.5)).maxRetries(0), 4, forgetful(4));
    }

    @Test
    void aTrialGetsItsCheckpointOnlyOnce() {
        List<Integer> starts = new CopyOnWriteArrayList<>();
        Sweeps.tuner()
                .trials(2)
                .concurrency(1)
                .scheduler(Scheduler.populationBased(6, 1, "rate"))
                .listener(event -> {
                    if (event instanceof SweepEvent.Started<Config, Epoch> start
                            && start.trial().equals("trial-00")) starts.add(start.fromIteration());
                })
                .fit(mobula, "s", (_, trial) -> {
                    while (true) trial.report(new Epoch(trial.iteration(), -trial.number()), "model");
                });
        assertEquals(List.of(0, 1, 0, 0), starts.subList(0, 4));
    }

    @Test
    void eachTrialOfAPopulationEndsWithTheValueOfItsConfiguration() {
        var tuner = Sweeps.tuner().trials(4).scheduler(Scheduler.populationBased(6, 2, "rate"));
        var results = tuner.fit(mobula, "stateless", stateless(6));
        for (Result<Config, Epoch> trial : results.all())
            assertEquals(new Epoch(5, Model.after(6, trial.config()).knowledge()), trial.last());
        assertEquals(outcome(results), outcome(tuner.fit(mobula, "forgetful", forgetful(6))));
    }

    @Test
    void onlyRealFailuresUseUpRetries() {
        var tuner = Sweeps.tuner().trials(1).retry(Retry.times(2));
        var best = tuner.fit(mobula, "s", (config, trial) -> {
                    for (Model model = Model.empty(); trial.iteration() < 4; ) {
                        if (trial.attempt() < 3 && model.steps() == 4 - trial.attempt()) throw new IOException("crash");
                        model = model.step(config);
                        trial.report(new Epoch(trial.iteration(), model.knowledge()), model);
                    }
                })
                .best();
        assertEquals(tuner.fit(mobula, "reading", learning(4)).best().reports(), best.reports());
        assertEquals(3, best.attempts());
    }

    @Test
    void aSavedSweepContinuesAlsoIfItWasClosedDuringTheRepetition(@TempDir Path notes) throws Exception {
        Trace trace = Trace.in(notes);
        var plain = Sweeps.tuner().trials(1);
        var saved = plain.resume().ifChanged(IfChanged.KEEP);
        for (int epochs : List.of(3, 1)) {
            saved.start(mobula, "s", (config, trial) -> {
                for (int epoch = 0; epoch < epochs; epoch++) {
                    Model model = Model.after(epoch + 1, config);
                    trial.report(new Epoch(epoch, model.knowledge()), model);
                }
                trace.hold("held" + epochs);
            });
            trace.await("held" + epochs);
            close();
            open();
        }
        assertEquals(outcome(plain.fit(mobula, "reading", learning(4))), outcome(saved.fit(mobula, "s", forgetful(4))));
    }
}
