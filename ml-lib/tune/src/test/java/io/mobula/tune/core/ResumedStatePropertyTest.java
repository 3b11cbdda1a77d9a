package io.mobula.tune.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.rule.RetryRule;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ResumedStatePropertyTest {
    @Test
    void crashesDoNotChangeTheOutcome() {
        var limits = new Limits(OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty(), 3, 4);
        var world = new SweepGame.World(10, 0.5, 0, 0.02, 0.05);
        int adopted = 0;
        for (int seed = 0; seed < 100; seed++) {
            Pruning pruning = seed % 5 == 0 ? new Pruning.None() : new Pruning.Halving(9, 1, 2, Pruning.Pace.LOCKSTEP);
            var rules = new SweepRules(1 + seed % 17, 1 + seed % 4, SweepGame.policy(pruning), RetryRule.NONE, limits);
            assertEquals(
                    new SweepGame(rules, world, seed).play(),
                    new SweepGame(rules, world, seed).playWithCrashes(8),
                    "seed " + seed);
            var takenOver = new SweepGame(rules, world, seed);
            adopted += takenOver.crashAndTakeOver(8);
            assertEquals(new SweepGame(rules, world, seed).play(), takenOver.play(), "seed " + seed);
        }
        assertTrue(adopted > 500, adopted + " tasks were taken over");
    }
}
