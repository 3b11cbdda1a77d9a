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
        return logged(source.getName(), program);
    }

    private List<String> logged(String source, Consumer<Mobula> program) {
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
    void aSweepWarnsOnceOfTrialsThatRunFromTheirStart() {
        var tuner = Sweeps.tuner().trials(4).scheduler(Scheduler.asha(4, 1, 2));
        List<String> warnings = logged("io.mobula.tune.exec.UnreadCheckpoints", mobula -> {
            tuner.fit(mobula, "reading", learning(4));
            tuner.fit(mobula, "stateless", Sweeps.stateless(4));
        });
        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().contains("of sweep stateless has not read its checkpoint"), warnings::toString);
    }

    @Test
    void aTrialThatReportsOnceNeedNotReadItsCheckpoint() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var results = Sweeps.tuner()
                    .trials(4)
                    .scheduler(Scheduler.asha(4, 1, 2))
                    .fit(mobula, "s", (config, trial) -> trial.report(new Epoch(0, config.rate()), "model"));
            assertEquals(List.of(), results.failures());
            assertEquals(4, Sweeps.reports(results));
        }
    }

    @Test
    void patienceJudgesTheTrialsOfAshaAtTheirFirstComparison() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded())) {
            var results = Tuner.over(SearchSpace.of(Sweeps.Config.class)
                            .with(Sweeps.Config::rate, Domain.choice(1.0))
                            .with(Sweeps.Config::width, Domain.choice(1, 5, 2, 3, 4, 9)))
                    .maximize(Epoch::score)
                    .search(Search.grid())
                    .scheduler(Scheduler.asha(4))
                    .concurrency(1)
                    .patience(2)
                    .display(Display.NONE)
                    .fit(mobula, "s", learning(4));
            assertEquals(
                    List.of(1, 4, 1, 1),
                    results.all().stream().map(trial -> trial.reports().size()).toList());
        }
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
