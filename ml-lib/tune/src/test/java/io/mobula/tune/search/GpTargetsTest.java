package io.mobula.tune.search;

import static io.mobula.tune.TrialStatus.COMPLETED;
import static io.mobula.tune.TrialStatus.FAILED;
import static io.mobula.tune.TrialStatus.STOPPED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.tune.Observation;
import io.mobula.tune.TrialStatus;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class GpTargetsTest {
    private static Sample sample(TrialStatus status, int iterations, double score) {
        List<Double> scores = status == FAILED ? List.of() : List.of(score);
        return new Sample(
                new Observation<>(0, "config", status, scores, Collections.nCopies(iterations, score)), new double[1]);
    }

    private static double[] targets(Sample... samples) {
        return GpTargets.of(List.of(samples), new SplittableRandom(1));
    }

    @Test
    void aTrialThatGotFurtherIsBetterWhateverItsScore() {
        double[] targets = targets(
                sample(FAILED, 0, 0),
                sample(STOPPED, 1, 100),
                sample(STOPPED, 4, 8),
                sample(STOPPED, 4, 9),
                sample(COMPLETED, 2, -2),
                sample(COMPLETED, 16, -1));
        assertEquals(targets[1], targets[0], "a failure counts as the worst");
        for (int i = 2; i < targets.length; i++) assertTrue(targets[i] > targets[i - 1], Arrays.toString(targets));
    }

    @Test
    void aMajorityOfEqualBestScoresStillSeparatesThePoorOne() {
        double[] targets = targets(sample(COMPLETED, 1, 0), sample(COMPLETED, 1, 1), sample(COMPLETED, 1, 1));
        assertEquals(targets[1], targets[2]);
        assertTrue(Double.isFinite(targets[0]) && targets[0] < targets[1], Arrays.toString(targets));
    }
}
