package io.mobula.tune;

import static io.mobula.tune.Sweeps.learning;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.tune.exec.LocalSweep;
import io.mobula.tune.exec.SearchDriver;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The messages about a trial or a sweep that continues, and about a search that does less than expected. */
class ContinuationMessagesTest {
    @TempDir
    private Path folder;

    private List<String> logged(Class<?> source, Consumer<Mobula> program) {
        var logger = (Logger) LoggerFactory.getLogger(source);
        var events = new ListAppender<ILoggingEvent>();
        events.start();
        Level before = logger.getLevel();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            logger.addAppender(events);
            logger.setLevel(Level.INFO);
            program.accept(mobula);
        } finally {
            logger.setLevel(before);
            logger.detachAppender(events);
        }
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void aTrialThatIgnoresItsCheckpointGetsAWarning() {
        var tuner = Sweeps.tuner().trials(4).concurrency(1).scheduler(Scheduler.asha(4, 1, 2));
        assertEquals(List.of(), logged(RemoteTrial.class, mobula -> tuner.fit(mobula, "s", learning(4))));
        Trainable<Sweeps.Config, Epoch> fromZero = (config, trial) -> {
            for (int epoch = 0; epoch < 4; epoch++) trial.report(new Epoch(epoch, config.rate()), epoch);
        };
        List<String> warnings = logged(RemoteTrial.class, mobula -> tuner.fit(mobula, "s", fromZero));
        assertTrue(warnings.stream().anyMatch(text -> text.contains("not read the checkpoint")), warnings::toString);
    }

    @Test
    void aTrialThatReadsOnlyItsIterationGetsTheWarningToo() {
        var tuner = Sweeps.tuner().trials(4).concurrency(1).scheduler(Scheduler.asha(4, 1, 2));
        List<String> warnings = logged(
                RemoteTrial.class,
                mobula -> tuner.fit(mobula, "s", (config, trial) -> {
                    for (int epoch = trial.iteration(); epoch < 4; epoch++)
                        trial.report(new Epoch(epoch, config.rate()), epoch);
                }));
        assertTrue(warnings.stream().anyMatch(text -> text.contains("not read the checkpoint")), warnings::toString);
    }

    @Test
    void aSweepWarnsIfTheCheckpointOfItsBestTrialIsOlderThanItsValue() {
        List<String> warnings = logged(LocalSweep.class, mobula -> {
            Sweeps.tuner().trials(2).fit(mobula, "current", learning(2));
            Sweeps.tuner().trials(2).fit(mobula, "old", (config, trial) -> {
                trial.report(new Epoch(0, 0), "model");
                trial.report(new Epoch(1, config.rate()));
            });
        });
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains("is ranked by its report 2, but its checkpoint is from report 1"));
    }

    @Test
    void anAdaptiveSearchWarnsIfAllTrialsStartAtOnce() {
        var tuner = Sweeps.tuner().trials(3).search(Search.tpe());
        assertEquals(
                List.of(
                        "The search of sweep all cannot learn from results, because all 3 trials start at once. Set concurrency(…) well below trials(…)"),
                logged(SearchDriver.class, mobula -> {
                    tuner.concurrency(2).fit(mobula, "some", learning(1));
                    tuner.concurrency(3).search(Search.random()).fit(mobula, "random", learning(1));
                    tuner.concurrency(3).fit(mobula, "all", learning(1));
                }));
    }

    @Test
    void aSweepSaysOnceThatItsSearchHasRunOut() {
        var tuner = Tuner.over(SearchSpace.of(Sweeps.Config.class).with(Sweeps.Config::rate, Domain.choice(0.5)))
                .maximize(Epoch::score)
                .trials(6)
                .concurrency(1)
                .distinct()
                .display(Display.NONE)
                .resume();
        String text =
                " has only 4 of 6 trials: its search has found no further configuration that is new and meets the constraints";
        assertEquals(List.of("Sweep random" + text, "Sweep tpe" + text), logged(SearchDriver.class, mobula -> {
            tuner.fit(mobula, "random", learning(1));
            tuner.search(Search.tpe()).fit(mobula, "tpe", learning(1));
        }));
    }

    @Test
    void aResumedSweepSaysHowManyTrialsHaveFinished() {
        var tuner = Sweeps.tuner().trials(2).resume();
        assertEquals(List.of(), logged(SavedSweeps.class, mobula -> tuner.fit(mobula, "s", learning(1))));
        assertEquals(
                List.of("Sweep s: continues run sweep.s-1, in which 2 of 3 trials have finished"),
                logged(SavedSweeps.class, mobula -> tuner.trials(3).fit(mobula, "s", learning(1))));
    }
}
