package io.mobula.tune.rank;

import io.mobula.tune.TrialStatus;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;

/**
 * The facts by which {@link TrialOrder} compares a trial. Higher scores are better.
 *
 * @param score that of the last report; empty if the trial has no value
 * @param curve gives the score of an iteration, from 1
 */
public record Contender(
        int number, TrialStatus status, int iterations, OptionalDouble score, IntToDoubleFunction curve) {
    /** Whether the trial can be the best one. */
    public boolean counts() {
        return score.isPresent() && !status.isFailure();
    }
}
