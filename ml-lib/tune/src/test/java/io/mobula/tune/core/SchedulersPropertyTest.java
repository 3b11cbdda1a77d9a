package io.mobula.tune.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.spi.rule.RetryRule;
import io.mobula.tune.Scheduler;
import io.mobula.tune.core.SweepGame.World;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Simulated sweeps with the schedulers that promise the same results for the same seed. */
class SchedulersPropertyTest {
    private static final World ROUGH = new World(Integer.MAX_VALUE, 1, 0.03, 0.03, 0.1);

    static List<Scheduler> schedulers() {
        return List.of(
                Scheduler.asha(9, 1, 2),
                Scheduler.asha(9, 1, 2).eager(),
                Scheduler.hyperBand(9),
                Scheduler.populationBased(5, 2, "rate"));
    }

    private static SweepGame game(Scheduler scheduler, int trials, int concurrency, World world, int seed) {
        var limits = new Limits(OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty(), 3, seed % 4);
        var retry = new RetryRule(3, List.of(), 0, 1, 0, Long.MAX_VALUE);
        return new SweepGame(
                new SweepRules(trials, concurrency, SweepGame.policy(scheduler), retry, limits), world, seed);
    }

    @ParameterizedTest
    @MethodSource("schedulers")
    void theOutcomeDependsNeitherOnOrderNorOnFailuresNorOnCrashes(Scheduler scheduler) {
        SweepGame calm = game(scheduler, 22, 1, World.KIND, 0);
        Map<Integer, String> expected = calm.play();
        for (int seed = 1; seed <= 40; seed++) {
            SweepGame game = game(scheduler, 22, 1 + seed % 9, ROUGH, seed);
            if (seed % 2 == 0) game = game.onDemand();
            assertEquals(expected, game.playWithCrashes(seed % 3 * 6), "seed " + seed);
            assertEquals(calm.donors, game.donors, "seed " + seed);
        }
    }

    @Test
    void eagerHalvingGivesTheFirstTrialsTheSameEndInALongerSweep() {
        Scheduler eager = Scheduler.asha(9, 1, 3).eager();
        Map<Integer, String> longer = game(eager, 40, 5, World.KIND, 1).play();
        assertEquals(game(eager, 15, 3, World.KIND, 2).play(), new TreeMap<>(longer).headMap(15));
    }

    @Test
    void hyperBandHasTheBracketsOfItsPaper() {
        SweepGame game = game(Scheduler.hyperBand(27), 49 + 27, 4, World.KIND, 0);
        game.play();
        assertEquals(Map.of(1, 18, 3, 6, 9, 2, 27, 1), lengths(game, 0, 27));
        assertEquals(Map.of(3, 8, 9, 3, 27, 1), lengths(game, 27, 39));
        assertEquals(Map.of(9, 4, 27, 2), lengths(game, 39, 45));
        assertEquals(Map.of(27, 4), lengths(game, 45, 49));
        assertEquals(lengths(game, 0, 27), lengths(game, 49, 76));
    }

    @Test
    void theWorstQuarterOfAPopulationCopiesTheBest() {
        SweepGame game = game(Scheduler.populationBased(3, 2, "rate"), 8, 3, World.KIND, 0);
        game.play();
        List<Integer> ranked = IntStream.range(0, 8)
                .boxed()
                .sorted((a, b) -> Double.compare(SweepGame.score(b, 2), SweepGame.score(a, 2)))
                .toList();
        assertEquals(2, game.donors.size());
        for (int worst : ranked.subList(6, 8))
            assertFalse(ranked.subList(2, 8).contains(game.donors.remove(worst + "@2")));
        assertEquals(Map.of(), game.donors);
    }

    /** The number of trials by their number of iterations. */
    private static Map<Integer, Integer> lengths(SweepGame game, int first, int end) {
        Map<Integer, Integer> counts = new TreeMap<>();
        for (int trial = first; trial < end; trial++)
            counts.merge(game.state.trials().get(trial).scores().size(), 1, Integer::sum);
        return counts;
    }
}
