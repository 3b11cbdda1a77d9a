package io.mobula.tune.rank;

import io.mobula.api.Fn;
import io.mobula.api.spi.Body;
import io.mobula.run.progress.NamedMetric;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Computes the scores of reports from one objective of a sweep. */
public interface Scorer<M> {
    /** Reads the metric from a report. */
    Fn<M, ? extends Number> metric();

    boolean maximizes();

    /** The name of the method in {@code maximize(Epoch::accuracy)}. A lambda has none. */
    default String name() {
        if (metric() instanceof NamedMetric named) return named.name();
        String method = Body.isBody(metric()) ? Body.of(metric()).code().name() : "";
        return method.matches("\\w+") && !method.equals("apply") ? method : "objective";
    }

    /** Converts metrics to a score, of which higher values are always better. */
    default double score(M metrics) throws Exception {
        return signed(present(metric().apply(metrics), metrics));
    }

    /**
     * Scores a new report. Like {@link #score}, with an unchecked exception. Refuses a whole number that a {@code double}
     * would round, because different values would then rank as equal.
     */
    default double scoreOrThrow(M metrics) {
        Number value = read(metrics);
        double rounded = present(value, metrics);
        if ((value instanceof Long || value instanceof BigInteger)
                && Math.abs(rounded) >= 0x1p53
                && Double.isFinite(rounded)
                && new BigDecimal(rounded).compareTo(new BigDecimal(value.toString())) != 0)
            throw new IllegalArgumentException("The objective is " + value + ", which has more digits than a sweep"
                    + " can compare. Subtract an offset, or report it as a floating-point number to allow rounding");
        return signed(rounded);
    }

    /** Like {@link #score}, with an unchecked exception, but NaN if the metric is null or missing. */
    default double scoreOrNaN(M metrics) {
        if (metric() instanceof NamedMetric named && !((Map<?, ?>) metrics).containsKey(named.name()))
            return Double.NaN;
        Number value = read(metrics);
        return value == null ? Double.NaN : signed(value.doubleValue());
    }

    /** Throws {@code IllegalArgumentException} if the objective is a name that the report lacks. */
    default void checkName(M metrics) {
        if (metric() instanceof NamedMetric) {
            var _ = read(metrics);
        }
    }

    private @Nullable Number read(M metrics) {
        try {
            return metric().apply(metrics);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalArgumentException("The objective failed for the metrics " + metrics + ": " + e, e);
        }
    }

    private double present(@Nullable Number value, M metrics) {
        if (value != null) return value.doubleValue();
        throw new IllegalArgumentException(
                "The objective is null in the report " + metrics + ". Give it a value in every report");
    }

    /** Converts a value of the metric to its score, or a score back to the value. */
    default double signed(double value) {
        return maximizes() ? value : -value;
    }
}
