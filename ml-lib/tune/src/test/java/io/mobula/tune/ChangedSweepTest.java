package io.mobula.tune;

import static io.mobula.tune.Sweeps.learning;
import static io.mobula.tune.Sweeps.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.Retry;
import io.mobula.run.record.DryStart;
import io.mobula.tune.Sweeps.Config;
import io.mobula.tune.Sweeps.Epoch;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saved sweeps that start again after an edit. A sweep from nothing is the reference. */
class ChangedSweepTest {

    @TempDir
    private Path folder;

    private Trace trace;
    private Mobula mobula;

    @BeforeEach
    void open() throws IOException {
        trace = Trace.in(Files.createDirectories(folder.resolve("notes")));
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private static Trainable<Config, Epoch> scaled(Trace trace, double factor) {
        return (config, trial) -> {
            trace.note("trial");
            trial.report(new Epoch(0, factor * config.rate() * config.width()), config.width());
        };
    }

    static Tuner<Config, Epoch> grid(Integer... widths) {
        return Tuner.over(SearchSpace.of(Config.class)
                        .with(Config::rate, Domain.choice(0.5))
                        .with(Config::width, Domain.choice(widths)))
                .maximize(Epoch::score)
                .search(Search.grid())
                .display(Display.NONE);
    }

    private String refusal(Tuner<Config, Epoch> tuner, Trainable<Config, Epoch> trainable) {
        var refusal = assertThrows(SweepException.class, () -> tuner.resume().start(mobula, "s", trainable));
        assertEquals(SweepException.Code.SWEEP_CHANGED, refusal.code());
        return refusal.detail();
    }

    private List<String> changes(Trainable<Config, Epoch> trainable) {
        return grid(1).changes(mobula, "s", trainable);
    }

    /** Returns the number of trials that have run. */
    private long assertRepeatsLikeANewSweep(Tuner<Config, Epoch> tuner, Trainable<Config, Epoch> trainable) {
        var expected = outcome(tuner.fit(mobula, "plain", trainable));
        trace.clear(); // the trials capture its folder, so the notes of another sweep would be new data
        assertEquals(expected, outcome(tuner.ifChanged(IfChanged.REPEAT).fit(mobula, "s", trainable)));
        assertEquals(expected, outcome(tuner.resume().fit(mobula, "s", trainable)));
        assertEquals(expected, outcome(tuner.find(mobula, "s").orElseThrow().results()));
        return trace.count("trial");
    }

    @Test
    void anotherValueStopsTheSweepUntilTheUserChooses() {
        grid(1, 2).resume().fit(mobula, "s", scaled(trace, 100));
        String message = refusal(grid(1, 2, 3), scaled(trace, 1));
        assertTrue(message.contains("trial-00, trial-01: the captured value 'factor' 100 -> 1"), message);
        assertTrue(message.contains("ifChanged(IfChanged.KEEP)"), message);
        assertEquals(2, trace.count("trial"));

        var kept = grid(1, 2, 3).ifChanged(IfChanged.KEEP).fit(mobula, "s", scaled(trace, 1));
        assertEquals(100, kept.best().value().orElseThrow());
        assertEquals(
                List.of(
                        "trial-00, trial-01: the captured value 'factor' 100 -> 1",
                        "trial-02: it may now be the best, but its checkpoint was not kept"),
                grid(1, 2, 3).changes(mobula, "s", scaled(trace, 1)));
        refusal(grid(1, 2, 3), scaled(trace, 1));
        assertEquals(2, assertRepeatsLikeANewSweep(grid(1, 2, 3).keepCheckpoints(0), scaled(trace, 1)));
    }

    @Test
    void moreTrialsAndOtherLimitsInANewSessionAreNoChange() throws IOException {
        Sweeps.tuner().trials(2).resume().fit(mobula, "s", reading(mobula.put(new double[] {3}), Set.of("a", "b")));
        close();
        open();
        var same = reading(
                mobula.put(new double[] {3}),
                new HashSet<>(List.of("b", "a")).stream().collect(Collectors.toUnmodifiableSet()));
        var more = Sweeps.tuner()
                .trials(4)
                .concurrency(1)
                .budget(Duration.ofDays(1))
                .retry(Retry.times(1));
        assertEquals(List.of(), more.changes(mobula, "s", same));
        assertEquals(4, more.resume().fit(mobula, "s", same).all().size());
        String message = refusal(more, reading(mobula.put(new double[] {4}), Set.of("a", "b")));
        assertTrue(message.contains("the captured value 'data' has changed"), message);
    }

    private static Trainable<Config, Epoch> reading(ObjectRef<double[]> data, Set<String> columns) {
        return (_, trial) -> trial.report(new Epoch(columns.size(), data.get()[0]));
    }

    record Constant(double score) implements Trainable<Config, Epoch> {
        @Override
        public void run(Config config, Trial<Epoch> trial) {
            trial.report(new Epoch(0, score));
        }
    }

    @Test
    void otherCodeIsAChangeForLambdasAndRecords() {
        grid(1).resume().fit(mobula, "s", (_, trial) -> trial.report(new Epoch(0, 1)));
        assertEquals(List.of(), changes((_, trial) -> trial.report(new Epoch(0, 1))));
        assertEquals(List.of("trial-00: the code has changed"), changes((_, trial) -> trial.report(new Epoch(0, 2))));

        grid(1).ifChanged(IfChanged.REPEAT).fit(mobula, "s", new Constant(1));
        assertEquals(List.of(), changes(new Constant(1)));
        assertEquals(List.of("trial-00: the object that has the code has changed"), changes(new Constant(2)));
    }

    @Test
    void anEditedChoiceRepeatsOnlyItsTrials() {
        var code = scaled(trace, 1);
        grid(1, 2, 9).resume().fit(mobula, "s", code);
        String message = refusal(grid(1, 3, 9).ifChanged(IfChanged.KEEP), code);
        assertTrue(message.contains("trial-01: its width 2 -> 3") && message.contains("1 of 3 saved trials"), message);
        assertEquals(1, assertRepeatsLikeANewSweep(grid(1, 3, 9), code));
        assertEquals(0, assertRepeatsLikeANewSweep(grid(9, 3), code));
        // The trial that is now the best has no checkpoint any more.
        assertEquals(2, assertRepeatsLikeANewSweep(grid(2, 3), code));
    }

    @Test
    void anEditWithinAMappingOfAChoiceIsAChange() {
        Trainable<Map<String, Object>, Map<String, Object>> code =
                (config, trial) -> trial.report(Map.of("size", config.toString().length()));
        nets(2).fit(mobula, "s", code);
        assertEquals(List.of("trial-01: its net.layers 2 -> 30"), nets(30).changes(mobula, "s", code));
        assertThrows(SweepException.class, () -> nets(30).find(mobula, "s"));
        assertEquals(
                "trial-01",
                nets(30).ifChanged(IfChanged.REPEAT)
                        .fit(mobula, "s", code)
                        .best()
                        .id());
    }

    private static Tuner<Map<String, Object>, Map<String, Object>> nets(int layers) {
        return Tuner.over(
                        SearchSpace.named(Map.of("net", Domain.choice(Map.of("layers", 1), Map.of("layers", layers)))))
                .maximize("size")
                .search(Search.grid())
                .display(Display.NONE)
                .resume();
    }

    @Test
    void trialsThatLostAgainstAChangedOneGetAnotherChance() {
        Scheduler asha = Scheduler.asha(2, 1, 2);
        grid(2, 9).scheduler(asha).resume().fit(mobula, "s", learning(2));
        assertRepeatsLikeANewSweep(grid(2, 1).scheduler(asha), learning(2));
        assertRepeatsLikeANewSweep(grid(2, 1), learning(2));
    }

    @Test
    void anAdaptiveSearchKeepsTheTrialsThatAreStillInItsSpace() {
        var code = scaled(trace, 1);
        var before = grid(1, 2, 3).search(Search.tpe()).trials(3).keepCheckpoints(3);
        before.resume().fit(mobula, "s", code);
        var after = grid(1, 5, 3)
                .search(Search.tpe())
                .trials(3)
                .ifChanged(IfChanged.REPEAT)
                .fit(mobula, "s", code);
        assertEquals(
                List.of(2.5, 1.5, 0.5),
                after.best(3).stream().map(trial -> trial.value().orElseThrow()).toList());
        assertEquals(4, trace.count("trial"));
    }

    @Test
    void afterAnyEditTheResultsAreThoseOfANewSweep() {
        var random = new Random(49);
        var widths = new ArrayList<>(List.of(1, 2, 3));
        int factor = 1;
        int repeats = 1;
        long seed = 0;
        Search search = Search.grid();
        for (int edit = 0; edit < 25; edit++) {
            switch (random.nextInt(6)) {
                case 0 -> widths.set(random.nextInt(widths.size()), 10 + edit);
                case 1 -> Collections.shuffle(widths, random);
                case 2 -> factor = -factor;
                case 3 -> repeats = 3 - repeats;
                case 4 -> seed++;
                default -> search = search instanceof Search.Grid ? Search.random() : Search.grid();
            }
            var tuner = grid(widths.toArray(Integer[]::new))
                    .search(search)
                    .trials(3)
                    .repeats(repeats)
                    .seed(seed);
            assertRepeatsLikeANewSweep(tuner.keepCheckpoints(6), scaled(trace, factor));
        }
    }

    private List<String> dryRun(Tuner<Config, Epoch> tuner, double factor) {
        return DryStart.of(Optional.empty(), () -> tuner.fit(mobula, "s", scaled(trace, factor)));
    }

    @Test
    void aDryRunNamesTheTrialsThatWouldRunAndRunsNone() {
        assertEquals(List.of("Sweep s would run all its trials: it has no resume()."), dryRun(grid(1, 2), 1));
        assertEquals(
                List.of("Sweep s would run all its trials: nothing is saved under this name."),
                dryRun(grid(1, 2).resume(), 1));
        grid(1, 2).resume().fit(mobula, "s", scaled(trace, 1));

        assertEquals(List.of(), dryRun(grid(1, 2).resume(), 1));
        assertEquals(
                List.of("Sweep s has not changed. It would keep 2 finished trials, and run up to 1."),
                dryRun(grid(1, 2, 3).resume(), 1));
        assertEquals(
                List.of(
                        "Sweep s would stop with SWEEP_CHANGED. With the choice to repeat, it would discard 2 of 2 saved trials:",
                        "  trial-00, trial-01: the captured value 'factor' 1 -> 5"),
                dryRun(grid(1, 2).resume(), 5));
        List<String> one = dryRun(grid(3, 2).ifChanged(IfChanged.REPEAT), 1);
        assertEquals("Sweep s would discard 1 of 2 saved trials, and run again:", one.getFirst());
        assertEquals("  trial-00: its width 1 -> 3", one.getLast());
        assertEquals(2, trace.count("trial"));
        assertEquals(1, assertRepeatsLikeANewSweep(grid(3, 2), scaled(trace, 1)));
    }
}
