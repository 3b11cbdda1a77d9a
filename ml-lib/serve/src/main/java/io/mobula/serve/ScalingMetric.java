package io.mobula.serve;

/** Lets a deployed class report its load in a unit of its own, for {@link Autoscaling#targetMetric}. */
@FunctionalInterface
public interface ScalingMetric {
    /**
     * Returns the load of this object alone, such as its open sessions. Called when the replica starts, and then about once a second, at the same time as requests.
     *
     * <p>Failure: an exception, or a number that is negative or not finite, fails the start of the replica. Later it is logged, and the last good value counts.
     */
    double scalingMetric() throws Exception;
}
