package io.mobula.train;

import io.mobula.run.progress.NamedMetric;
import io.mobula.run.progress.RecordFields;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The metrics of a loop that reports a map and no record of its own, as every Python loop does.
 *
 * {@snippet :
 * worker.report(Map.of("loss", loss));
 * double last = result.reports().getLast().first(Metrics.class).number("loss");
 * Checkpoints.in(folder).keepLowest(3, Metrics.class, metrics -> metrics.number("loss"));
 * }
 *
 * @param values by name. The entries of an inner map have names such as {@code test.loss}
 */
public record Metrics(Map<String, Object> values) {
    public Metrics {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    /** Flattens inner maps and records, and leaves out nulls. */
    static Metrics of(Map<String, ?> reported) {
        Map<String, Object> flat = RecordFields.of(reported);
        flat.replaceAll((_, value) -> copy(value));
        return new Metrics(flat);
    }

    /** The lists that stand for arrays are views, which cannot travel. */
    private static Object copy(Object value) {
        return value instanceof List<?> list ? list.stream().map(Metrics::copy).toList() : value;
    }

    /** The number of this name. Throws {@link IllegalArgumentException}, with the reported names, if there is none. */
    public double number(String name) {
        return Objects.requireNonNull(new NamedMetric(name).apply(values), name).doubleValue();
    }

    /** Returns the names with their values, such as {@code epoch=3, loss=0.25}. */
    @Override
    public String toString() {
        return values.entrySet().stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
