package io.mobula.serve.replica;

import io.mobula.serve.ScalingMetric;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the {@link ScalingMetric} of a replica's object. */
public final class Metrics {
    private static final Logger LOG = LoggerFactory.getLogger(Metrics.class);

    private Metrics() {}

    /** Throws if the object has no metric, or no usable value. */
    public static double read(Object user) throws Exception {
        if (!(user instanceof ScalingMetric metric))
            throw new IllegalStateException("The deployment scales by targetMetric, so "
                    + user.getClass().getName() + " must implement ScalingMetric");
        double value = metric.scalingMetric();
        if (value >= 0 && Double.isFinite(value)) return value;
        throw new IllegalStateException("The scaling metric is " + value + ": it must be a finite number, at least 0");
    }

    /** The number of replicas that the load of this object needs; empty if the deployment has no target for a metric. */
    public static Optional<Double> neededReplicas(Object user, Optional<Double> target) throws Exception {
        if (target.isEmpty()) return Optional.empty();
        try {
            return Optional.of(read(user) / target.get());
        } catch (Exception e) {
            LOG.warn("The scaling metric could not be read, so its last value counts", e);
            throw e;
        }
    }
}
