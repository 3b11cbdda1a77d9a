package io.mobula.tune.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ImportanceTest {
    private final SplittableRandom random = new SplittableRandom(7);
    private final List<TrialRow> trials = new ArrayList<>();
    private int repeats = 1;

    private void add(Map<String, Object> config, double value) {
        trials.add(new TrialRow(
                trials.size(),
                "trial-" + trials.size(),
                "COMPLETED",
                TrialRow.Stage.ENDED,
                1,
                OptionalDouble.of(value),
                1,
                List.of(),
                Duration.ZERO,
                "",
                config,
                Map.of()));
    }

    private Map<String, Double> shares() {
        return Importance.of(Importance.usable(trials, repeats)).stream()
                .collect(Collectors.toMap(Importance::parameter, Importance::share));
    }

    /** If a normal term has the share s of the variance of a normal sum, it has this share of the ranks' variance. */
    private static double ofRanks(double share) {
        return 6 / Math.PI * Math.asin(share / 2);
    }

    @Test
    void findsTheKnownSharesOfAWeightedSumEvenUnderAnExponential() {
        for (int i = 0; i < 5_000; i++) {
            double a = random.nextGaussian();
            double b = random.nextGaussian();
            double c = random.nextGaussian();
            add(Map.of("a", a, "b", b, "c", c, "unused", random.nextDouble()), Math.exp(3 * a + 2 * b + c));
        }
        Map<String, Double> shares = shares();
        assertEquals(ofRanks(9.0 / 14), shares.get("a"), 0.02);
        assertEquals(ofRanks(4.0 / 14), shares.get("b"), 0.02);
        assertEquals(ofRanks(1.0 / 14), shares.get("c"), 0.02);
        assertEquals(0, shares.get("unused"), 0.01);
        assertEquals(
                "a",
                Importance.of(Importance.usable(trials, repeats)).getFirst().parameter());
    }

    @Test
    void findsAnOptimumInTheMiddleOfARangeWithFewTrials() {
        for (int i = 0; i < 64; i++) {
            double x = random.nextDouble(-1, 1);
            add(Map.of("x", x, "unused", random.nextDouble()), x * x);
        }
        assertTrue(shares().get("x") > 0.85, shares()::toString);
        assertTrue(shares().get("unused") < 0.15, shares()::toString);
    }

    /** Optuna 5.1 gives x 99 % of the sum of both importances. NumPy's least squares give it the share 0.67. */
    @Test
    void findsAValleyAmongTwelveTrials() {
        double[] x = {0.31, 0.49, 0.4, 0.33, 0.27, 0.48, 0.28, 0.34, 0.22, 0.52, 1.0, 0.98};
        double[] z = {0.2, 0.39, 0.54, 0.98, 0.82, 0.63, 0.25, 0.88, 0.07, 0.67, 0.4, 0.59};
        for (int i = 0; i < x.length; i++) add(Map.of("x", x[i], "z", z[i]), Math.pow(x[i] - 0.6, 2) + 0.02 * z[i]);
        assertEquals(0.67, shares().get("x"), 0.01);
        assertEquals(0, shares().get("z"), 0.01);
    }

    @Test
    void aNumberThatIsOftenEqualCanExplainEverything() {
        for (int i = 0; i < 100; i++) add(Map.of("x", Math.max(i, 70)), Math.max(i, 70));
        assertEquals(1, shares().get("x"), 1e-6);
    }

    @Test
    void aParameterOfOnlyOneChoiceDoesNotGetTheEffectOfThatChoice() {
        for (int i = 0; i < 200; i++) {
            double decay = random.nextDouble();
            add(Map.of("optimizer", "sgd", "momentum", random.nextDouble(), "decay", decay), 2 + decay);
            add(Map.of("optimizer", "adam"), random.nextDouble());
        }
        assertEquals(0.75, shares().get("optimizer"), 0.01);
        assertEquals(0.125, shares().get("decay"), 0.01);
        assertEquals(0, shares().get("momentum"), 0.01);
    }

    @Test
    void repeatsAddNoEvidence() {
        var means = new ArrayList<double[]>();
        for (int i = 0; i < 20; i++) means.add(new double[] {random.nextDouble(), random.nextDouble()});
        for (double[] one : means) add(Map.of("x", one[0], "unused", one[1]), one[0]);
        Map<String, Double> once = shares();
        trials.clear();
        repeats = 3;
        for (double[] one : means)
            for (int fold = -1; fold <= 1; fold++) add(Map.of("x", one[0], "unused", one[1]), one[0] + fold);
        assertEquals(once, shares());
    }

    @Test
    void aChoiceThatSplitsTheTrialsInHalvesExplainsThreeQuarters() {
        for (int i = 0; i < 400; i++)
            add(
                    Map.of("optimizer", i % 2 == 0 ? "adam" : "sgd", "fixed", 1L, "label", "n" + i),
                    i % 2 + random.nextDouble());
        assertEquals(Map.of("optimizer", 0.75).keySet(), shares().keySet());
        assertEquals(0.75, shares().get("optimizer"), 0.005);
    }

    @Test
    void thereIsNoEstimateFromFewOrEqualTrials() {
        for (int i = 0; i < 9; i++) add(Map.of("x", (long) i), i);
        assertEquals(Map.of(), shares());
        trials.clear();
        for (int i = 0; i < 20; i++) add(Map.of("x", (long) i), 1);
        assertEquals(Map.of(), shares());
    }
}
