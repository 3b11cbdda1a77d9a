package io.mobula.tune;

import io.mobula.api.Fn;
import io.mobula.api.spi.Body;

/**
 * The metric that a sweep maximizes or minimizes.
 *
 * @param metric reads the metric from a report
 */
record Objective<M>(Fn<M, ? extends Number> metric, Direction direction) {
    enum Direction {
        MAXIMIZE,
        MINIMIZE
    }

    /** The name of the method in {@code maximize(Epoch::accuracy)}. A lambda has none. */
    String name() {
        String method = Body.isBody(metric) ? Body.of(metric).code().name() : "";
        return method.matches("\\w+") && !method.equals("apply") ? method : "objective";
    }

    /** Converts metrics to a score, of which higher values are always better. */
    double score(M metrics) throws Exception {
        return signed(metric.apply(metrics).doubleValue());
    }

    /** Like {@link #score}, with an unchecked exception. */
    double scoreOrThrow(M metrics) {
        try {
            return score(metrics);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalArgumentException("The objective failed for the metrics " + metrics + ": " + e, e);
        }
    }

    /** Converts a value of the metric to its score, or a score back to the value. */
    double signed(double value) {
        return switch (direction) {
            case MAXIMIZE -> value;
            case MINIMIZE -> -value;
        };
    }
}
