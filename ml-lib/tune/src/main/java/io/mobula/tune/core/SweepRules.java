package io.mobula.tune.core;

import io.mobula.api.spi.rule.RetryRule;

/**
 * The settings of a sweep.
 *
 * @param trials the number of trials, unless the search ends earlier
 * @param concurrency the number of trials that may run at the same time when the sweep starts
 */
public record SweepRules(int trials, int concurrency, Policy policy, RetryRule retry, Limits limits) {
    public SweepRules {
        if (trials < 1) throw new IllegalArgumentException("trials is " + trials + ": it must be 1 or more");
        if (concurrency < 1) {
            throw new IllegalArgumentException("concurrency is " + concurrency + ": it must be 1 or more");
        }
    }
}
