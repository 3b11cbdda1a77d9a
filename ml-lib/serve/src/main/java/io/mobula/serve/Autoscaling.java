package io.mobula.serve;

import io.mobula.api.spi.AddedField;
import io.mobula.serve.core.ScalingRule;
import io.mobula.serve.util.Arguments;
import java.time.Duration;
import java.util.Optional;

/**
 * Lets the number of a deployment's replicas follow its load.
 *
 * {@snippet :
 * serve.deployment("digits", Predictor.class).autoscale(Autoscaling.between(0, 8).targetOngoing(4))
 * }
 *
 * <p>Immutable: each method returns a new value.
 */
public final class Autoscaling {
    private static final Duration SHORTEST_WINDOW = Duration.ofSeconds(1);
    private static final Duration LONGEST_WINDOW = Duration.ofMinutes(10);

    private final ScalingRule rule;

    /** The target of {@link #targetMetric}. Only replicas get it, because each divides its own metric by it. */
    private final @AddedField Optional<Double> metric;

    private Autoscaling(ScalingRule rule, Optional<Double> metric) {
        this.metric = metric;
        this.rule = rule;
    }

    /**
     * Scales between these numbers of replicas.
     *
     * @param min with 0, a deployment without requests has no replica. The next request starts one and waits for it, up to the deployment's {@code timeout}
     */
    public static Autoscaling between(int min, int max) {
        Arguments.atLeast(0, "min", min);
        Arguments.atLeast(Math.max(1, min), "max", max);
        return new Autoscaling(
                new ScalingRule(
                        min,
                        max,
                        new ScalingRule.Goal.Ongoing(2),
                        Duration.ofSeconds(10).toNanos(),
                        Duration.ofMinutes(5).toNanos()),
                Optional.empty());
    }

    /** Runs one replica for each this many unanswered requests, whether they run or wait. Default 2. Replaces the other targets. */
    public Autoscaling targetOngoing(double perReplica) {
        return with(new ScalingRule.Goal.Ongoing(positive("targetOngoing", perReplica)));
    }

    /**
     * Runs one replica for each this much of the sum of all replicas' {@link ScalingMetric}, and at least one while requests come. Replaces the other targets.
     *
     * <p>Failure: the deploy fails if the deployed class does not implement that interface. A server names its {@linkplain Server#gauges gauges} instead.
     */
    public Autoscaling targetMetric(double perReplica) {
        return new Autoscaling(
                with(ScalingRule.Goal.ONE_FOR_ALL_REQUESTS).rule, Optional.of(positive("targetMetric", perReplica)));
    }

    private static double positive(String option, double value) {
        if (value > 0 && Double.isFinite(value)) return value;
        throw new IllegalArgumentException(option + " is " + value + ": it must be a positive number");
    }

    /**
     * Adds replicas while more than 5 % of the requests take longer than this, including their time in the queue. Removes replicas while 95 % take at most half of it. Replaces the other targets.
     *
     * <p>There are never more replicas than unanswered requests, because they would not make a slow model faster.
     */
    public Autoscaling targetLatency(Duration limit) {
        return with(new ScalingRule.Goal.Latency(Arguments.positiveNanos("targetLatency", limit)));
    }

    private Autoscaling with(ScalingRule.Goal goal) {
        return new Autoscaling(
                new ScalingRule(rule.min(), rule.max(), goal, rule.windowNanos(), rule.downAfterNanos()),
                Optional.empty());
    }

    /** Sets the time over which the load is averaged, from 1 s to 10 min. A shorter one reacts faster, but also to short bursts. Default 10 s. */
    public Autoscaling window(Duration length) {
        if (length.compareTo(SHORTEST_WINDOW) < 0 || length.compareTo(LONGEST_WINDOW) > 0)
            throw new IllegalArgumentException("window is " + length + ": it must be from 1 s to 10 min");
        return new Autoscaling(
                new ScalingRule(rule.min(), rule.max(), rule.goal(), length.toNanos(), rule.downAfterNanos()), metric);
    }

    /** Sets how long a replica stays although the load no longer needs it. Default 5 min. */
    public Autoscaling downAfter(Duration delay) {
        long nanos = Arguments.positiveNanos("downAfter", delay);
        return new Autoscaling(new ScalingRule(rule.min(), rule.max(), rule.goal(), rule.windowNanos(), nanos), metric);
    }

    Optional<Double> metric() {
        return metric;
    }

    ScalingRule rule() {
        return rule;
    }
}
