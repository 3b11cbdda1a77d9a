package io.mobula.tune;

import static io.mobula.tune.Sweeps.learning;
import static io.mobula.tune.Sweeps.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Whole sweeps with the options that guide the search, in one embedded session. */
class SearchOptionsTest {
    private static final Tuner<Config, Epoch> SERIAL = Sweeps.tuner().concurrency(1);

    private static Mobula mobula;

    record Cell(
            @IntRange(min = 1, max = 3) int row,
            @Choice(of = {"a", "b"}) String column) {}

    record Scaled(@Uniform(min = 0, max = 1) double share) {
        Scaled {
            share /= 2;
        }
    }

    record Timed(double score, @Nullable Double seconds) {}

    /** A user's search: each configuration has twice the rate of the best one so far. */
    record Doubling(double first) implements Search {
        @Override
        public <C> Searcher<C> begin(SearchContext<C> context) {
            return new Searcher<>() {
                private double bestScore = Double.NEGATIVE_INFINITY;
                private double next = first;

                @Override
                public Optional<C> ask(int number) {
                    return Optional.of(context.space().type().cast(new Config(next, 1)))
                            .filter(_ -> next <= 1);
                }

                @Override
                public void tell(Observation<C> seen) {
                    if (!seen.status().hasEnded() || seen.scores().getFirst() <= bestScore) return;
                    bestScore = seen.scores().getFirst();
                    next = 2 * ((Config) seen.config()).rate();
                }
            };
        }
    }

    /** A user's scheduler. */
    record Floor(double score) implements Scheduler {
        @Override
        public Decision afterReport(Standing trial, Standings sweep) {
            return trial.score() < score ? Decision.STOP : Decision.CONTINUE;
        }
    }

    @BeforeAll
    static void open(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    private static Tuner<Cell, Epoch> cells(SearchSpace<Cell> space) {
        return Tuner.over(space).maximize(Epoch::score).display(Display.NONE);
    }

    private static Tuner<Cell, Epoch> cells() {
        return cells(SearchSpace.of(Cell.class));
    }

    private static Results<Cell, Epoch> fit(Tuner<Cell, Epoch> tuner, String name) {
        return tuner.fit(mobula, name, (cell, trial) -> trial.report(new Epoch(0, cell.row())));
    }

    private static <C> List<C> configs(List<Result<C, Epoch>> trials) {
        return trials.stream().map(Result::config).toList();
    }

    private static List<String> names(Results<Cell, Epoch> results) {
        return configs(results.all()).stream()
                .map(cell -> cell.row() + cell.column())
                .toList();
    }

    private static void assertRefused(Class<? extends RuntimeException> type, String text, Executable action) {
        RuntimeException refusal = assertThrows(type, action);
        assertTrue(refusal.getMessage().contains(text), refusal::getMessage);
    }

    @Test
    void theSearchAndTheSchedulerOfAUserContinueASavedSweep() {
        var tuner = SERIAL.search(new Doubling(0.1)).scheduler(new Floor(0.3)).resume();
        tuner.budget(3).fit(mobula, "own", learning(2));
        assertEquals(
                List.of("0.1 STOPPED", "0.2 STOPPED", "0.4 COMPLETED", "0.8 COMPLETED"),
                tuner.fit(mobula, "own", learning(2)).all().stream()
                        .map(trial -> trial.config().rate() + " " + trial.status())
                        .toList());
        assertEquals(4, tuner.find(mobula, "own").orElseThrow().results().all().size());
        assertRefused(
                SweepException.class,
                "scheduler floor(0.3), but this program has floor(0.4)",
                () -> tuner.scheduler(new Floor(0.4)).fit(mobula, "own", learning(2)));
    }

    @Test
    void aResumedSweepLearnsAndSchedulesLikeAnUninterruptedOne() {
        int name = 0;
        for (var tuner : List.of(
                SERIAL.trials(14)
                        .search(Search.tpe())
                        .scheduler(Scheduler.asha(3, 1, 2).eager()),
                SERIAL.trials(24)
                        .search(Search.cmaEs())
                        .scheduler(Scheduler.asha(3, 1, 3).eager()),
                SERIAL.trials(14).search(Search.bohb()).scheduler(Scheduler.hyperBand(3)),
                SERIAL.trials(5).scheduler(Scheduler.populationBased(3, 1, "rate")))) {
            var expected = tuner.fit(mobula, "plain", learning(3));
            String saved = "resumed" + name++;
            for (int reports : new int[] {7, Sweeps.reports(expected) - 3})
                tuner.resume().budget(reports).fit(mobula, saved, learning(3));
            assertEquals(outcome(expected), outcome(tuner.resume().fit(mobula, saved, learning(3))));
            assertEquals(
                    outcome(expected),
                    outcome(tuner.find(mobula, saved).orElseThrow().results()));
        }
    }

    @Test
    void aPopulationHandsOnCheckpointsAndChangesOnlyTheNamedParameters() {
        var tuner = Sweeps.tuner().trials(2).startWith(List.of(new Config(0.5, 4), new Config(0.001, 1)));
        Result<Config, Epoch> copy = tuner.scheduler(Scheduler.populationBased(2, 1, "rate"))
                .fit(mobula, "population", learning(2))
                .all()
                .get(1);
        assertEquals(4, copy.config().width());
        assertNotEquals(0.5, copy.config().rate(), 0.01);
        assertEquals(List.of(new Epoch(0, 0.001), new Epoch(1, 2 + copy.config().rate() * 2)), copy.reports());

        assertRefused(
                IllegalArgumentException.class,
                "cannot change speed: the parameters of Config are [rate, width]",
                () -> tuner.scheduler(Scheduler.populationBased(2, 1, "speed")).start(mobula, "s", learning(2)));
        assertRefused(
                IllegalStateException.class,
                "Call report(metrics, checkpoint)",
                () -> tuner.scheduler(Scheduler.populationBased(2, 1, "rate"))
                        .fit(mobula, "s", (_, trial) -> trial.report(new Epoch(0, 1))));
    }

    @Test
    void everySearchKeepsToTheConstraintsAndEndsWhenNothingIsNew() {
        var tuner = cells().where(cell -> cell.row() != 2).distinct();
        for (Search search : List.of(Search.random(), Search.quasiRandom(), Search.grid(), Search.tpe()))
            assertEquals(
                    List.of("1a", "1b", "3a", "3b"),
                    names(fit(tuner.search(search), "few")).stream().sorted().toList());
        assertRefused(
                IllegalArgumentException.class, "no configuration of Cell", () -> fit(tuner.where(_ -> false), "s"));
    }

    @Test
    void aSearchThatIgnoresTheConstraintsIsRefused() {
        var tuner = SERIAL.search(new Doubling(0.1)).where(config -> config.rate() < 0.3);
        assertRefused(IllegalStateException.class, "SearchContext.accepts", () -> tuner.fit(mobula, "s", learning(1)));
    }

    @Test
    void knownConfigurationsComeFirstAlsoInAResumedSweep() {
        var tuner = cells().search(Search.grid()).resume().startWith(List.of(new Cell(2, "b")));
        assertEquals(List.of("2b", "1a"), names(fit(tuner.trials(2), "known")));
        assertEquals(
                List.of("2b", "1a", "3b", "1b", "2a", "3a"),
                names(fit(tuner.startWith(List.of(new Cell(3, "b"))), "known")));
        assertRefused(
                IllegalArgumentException.class,
                "row is 4, which is outside its domain range(1, 3, 1)",
                () -> tuner.startWith(List.of(new Cell(4, "a"))));
        assertRefused(
                IllegalArgumentException.class, "breaks a constraint", () -> fit(tuner.where(c -> c.row() > 2), "s"));
    }

    @Test
    void aProgramFindsAFinishedSweepWithoutKnowingItsFirstConfigurations() {
        var grid = Tuner.over(SearchSpace.of(Config.class)
                        .with(Config::rate, Domain.uniform(0, 1).points(2)))
                .maximize(Epoch::score)
                .search(Search.grid())
                .display(Display.NONE);
        var results = grid.startWith(List.of(new Config(0.5, 1))).resume().fit(mobula, "between", learning(1));
        assertEquals(9, results.all().size());
        assertEquals(
                outcome(results),
                outcome(grid.find(mobula, "between").orElseThrow().results()));
    }

    @Test
    void aSweepLearnsFromAnEarlierOneWithoutRepeatingIt() {
        var tuner = SERIAL.search(new Doubling(0.1));
        var earlier = tuner.trials(2).fit(mobula, "earlier", learning(1));
        assertEquals(
                List.of(new Config(0.4, 1), new Config(0.8, 1)),
                configs(tuner.learnFrom(earlier)
                        .fit(mobula, "later", learning(1))
                        .all()));

        var narrow = cells(SearchSpace.of(Cell.class).with(Cell::row, Domain.range(2, 3, 1)));
        var half = fit(cells().search(Search.grid()).trials(3), "half");
        assertEquals(
                List.of("2b", "3a", "3b"),
                names(fit(narrow.search(Search.grid()).learnFrom(half), "rest")));
    }

    @Test
    void aRandomSearchDoesNotRepeatAnEarlierSweepEither() {
        var earlier = fit(cells().search(Search.grid()).trials(5), "five");
        assertEquals(
                List.of("3b", "3b", "3b"), names(fit(cells().learnFrom(earlier).trials(3), "s")));
    }

    @Test
    void aHugeGridWithAnImpossibleConstraintIsRefused() {
        var huge = cells(SearchSpace.of(Cell.class).with(Cell::row, Domain.range(1, 2_000_000_000, 1)));
        assertRefused(
                IllegalArgumentException.class,
                "no configuration of Cell",
                () -> fit(huge.search(Search.grid()).trials(3).where(_ -> false), "s"));
    }

    @Test
    void aSavedSweepCanGetMoreChoicesButNotFewer() {
        var grid = cells().search(Search.grid()).resume();
        var wider = cells(SearchSpace.of(Cell.class).with(Cell::column, Domain.choice("a", "ab", "b")))
                .search(Search.grid())
                .resume();
        fit(grid, "wider");
        List<String> all = List.of("1a", "1b", "2a", "2b", "3a", "3b", "1ab", "2ab", "3ab");
        assertEquals(all.subList(0, 7), names(fit(wider.trials(7), "wider")));
        assertEquals(all, names(fit(wider, "wider")));
        assertEquals(all, names(wider.find(mobula, "wider").orElseThrow().results()));
        assertRefused(SweepException.class, "was saved with the search space", () -> fit(grid, "wider"));
    }

    @Test
    void aSweepEndsAtItsGoalAndStaysEnded() {
        var tuner = cells().search(Search.grid()).concurrency(1).resume();
        for (int start = 0; start < 2; start++)
            assertEquals(List.of("1a", "1b", "2a"), names(fit(tuner.goal(2), "goal")));
        assertEquals(6, fit(tuner, "goal").all().size());
    }

    @Test
    void theGoalCancelsTrialsThatStillRun() {
        var results = cells().search(Search.grid()).concurrency(2).goal(1).fit(mobula, "s", (cell, trial) -> {
            trial.report(new Epoch(0, 1));
            while (cell.column().equals("b")) trial.report(new Epoch(0, 0));
        });
        assertEquals(
                List.of(TrialStatus.COMPLETED, TrialStatus.CANCELLED),
                results.all().stream().map(Result::status).toList());
    }

    @Test
    void aSweepEndsWhenNothingImproves() {
        var tuner = Tuner.over(SearchSpace.of(Cell.class))
                .minimize(Epoch::score)
                .display(Display.NONE)
                .search(Search.grid())
                .concurrency(1)
                .resume();
        for (int start = 0; start < 2; start++)
            assertEquals(List.of("1a", "1b", "2a"), names(fit(tuner.patience(2), "patience")));
        assertEquals(
                6,
                fit(cells().search(Search.grid()).concurrency(1).patience(2), "s")
                        .all()
                        .size());
    }

    @Test
    void repeatsAreComparedByTheirMean() {
        var tuner = cells().search(Search.grid())
                .where(cell -> cell.column().equals("a"))
                .repeats(2);
        double[][] scores = {{0, 9}, {6, 4}, {20, Double.NaN}};
        Trainable<Cell, Epoch> folds =
                (cell, trial) -> trial.report(new Epoch(0, scores[cell.row() - 1][trial.repeat()]), trial.id());
        tuner.resume().concurrency(1).budget(3).fit(mobula, "repeats", folds);
        var results = tuner.resume().fit(mobula, "repeats", folds);
        assertEquals(List.of("1a", "1a", "2a", "2a", "3a", "3a"), names(results));
        assertEquals(Optional.of("trial-02"), results.best().checkpoint(String.class));
        assertEquals(
                List.of(5.0, 4.5, 20.0),
                results.means().stream().map(Mean::value).toList());
        assertEquals(5.0, results.best().value().orElseThrow());
        assertEquals(6.0, results.all().get(2).value().orElseThrow());
        assertEquals(Math.sqrt(2), results.means().getFirst().deviation());
        assertEquals(
                List.of("trial-02", "trial-01"),
                results.best(2).stream().map(Result::id).toList());
        assertEquals(
                2,
                tuner.goal(4.6).concurrency(1).fit(mobula, "s", folds).means().size());

        assertRefused(SweepException.class, "repeats 2", () -> tuner.repeats(1).find(mobula, "repeats"));
        assertRefused(
                IllegalArgumentException.class,
                "cannot have a scheduler",
                () -> tuner.scheduler(Scheduler.asha(4)).start(mobula, "s", folds));
    }

    @Test
    void aWholeNumberThatWouldBeRoundedFailsItsTrial() {
        var results = Tuner.over(SearchSpace.of(Cell.class))
                .maximize((Long count) -> count)
                .display(Display.NONE)
                .search(Search.grid())
                .where(cell -> cell.column().equals("a"))
                .fit(mobula, "s", (cell, trial) -> trial.report((1L << 53) + cell.row() - 2));
        assertEquals(1, results.failures().size());
        String cause = results.failures().getFirst().cause();
        assertTrue(cause.contains("9007199254740993, which has more digits"), cause);
    }

    @Test
    void theParetoFrontHasTheTrialsThatNoOtherBeats() {
        List<Observation<?>> told = new ArrayList<>();
        Search listening = new Search() {
            @Override
            public <C> Searcher<C> begin(SearchContext<C> context) {
                Searcher<C> grid = Search.grid().begin(context);
                return new Searcher<>() {
                    @Override
                    public Optional<C> ask(int number) {
                        return grid.ask(number);
                    }

                    @Override
                    public void tell(Observation<C> observation) {
                        told.add(observation);
                    }
                };
            }
        };
        var results = cells().alsoMinimize(Epoch::epoch)
                .search(listening)
                .concurrency(1)
                .fit(
                        mobula,
                        "s",
                        (cell, trial) -> trial.report(
                                new Epoch(cell.row() == 2 || cell.column().equals("b") ? 9 : cell.row(), cell.row())));
        assertEquals(List.of(new Cell(3, "a"), new Cell(1, "a")), configs(results.paretoFront()));
        assertEquals(List.of(3.0, -9.0), told.getLast().scores());
        assertEquals(
                "trial       state       iter        score        epoch   seconds  try  configuration",
                results.table().lines().findFirst().orElseThrow());
    }

    @Test
    void aMissingFurtherObjectiveOnlyKeepsATrialOffTheFront() {
        var tuner = Tuner.over(SearchSpace.of(Cell.class))
                .maximize(Timed::score)
                .alsoMinimize(Timed::seconds)
                .concurrency(1)
                .display(Display.NONE);
        Trainable<Cell, Timed> timed = (cell, trial) -> trial.report(new Timed(
                cell.row(),
                switch (cell.row()) {
                    case 1 -> 1.0;
                    case 2 -> Double.NaN;
                    default -> null;
                }));
        var results = tuner.search(Search.tpe()).fit(mobula, "s", timed);
        assertEquals(3, results.best().config().row());
        assertEquals(
                List.of(1, 1),
                results.paretoFront().stream()
                        .map(trial -> trial.config().row())
                        .toList());
        assertEquals(
                3,
                tuner.search(Search.grid())
                        .goal(2)
                        .fit(mobula, "s", timed)
                        .all()
                        .size());
    }

    @Test
    void aMissingFirstObjectiveFailsItsTrial() {
        var failures = Tuner.over(SearchSpace.of(Cell.class))
                .minimize(Timed::seconds)
                .search(Search.grid())
                .display(Display.NONE)
                .fit(mobula, "s", (cell, trial) -> trial.report(new Timed(0, cell.row() == 3 ? null : 1.0)))
                .failures();
        assertEquals(2, failures.size());
        assertTrue(failures.getFirst().cause().contains("The objective is null in the report Timed["));
    }

    @Test
    void aConstructorThatChangesItsComponentsWorksOnlyWithPlainSearches() {
        var tuner =
                Tuner.over(SearchSpace.of(Scaled.class)).maximize(Epoch::score).display(Display.NONE);
        Trainable<Scaled, Epoch> share = (config, trial) -> trial.report(new Epoch(0, config.share()));
        tuner.resume().trials(2).fit(mobula, "scaled", share);
        var all = tuner.resume().trials(3).fit(mobula, "scaled", share).all();
        assertEquals(3, Set.copyOf(configs(all)).size());
        assertFalse(all.stream()
                .anyMatch(trial -> trial.last().score() != trial.config().share()));
        assertRefused(
                IllegalArgumentException.class,
                "changes the components",
                () -> tuner.search(Search.tpe()).start(mobula, "s", share));
    }
}
