package io.mobula.run.progress;

import io.mobula.api.Fn;
import io.mobula.api.spi.PrintableText;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads one number from a report that is a map. Runs store this record, so its name and component stay. */
public record NamedMetric(String name) implements Fn<Map<String, Object>, @Nullable Number> {
    public NamedMetric {
        if (name.isBlank()) throw new IllegalArgumentException("The name of a metric is blank");
    }

    /** Throws {@code IllegalArgumentException} if the report lacks the metric, or if it is neither a number nor null. */
    @Override
    public @Nullable Number apply(Map<String, Object> report) {
        if (!report.containsKey(name))
            throw new IllegalArgumentException(PrintableText.of("The report has no metric '" + name + "'. It has "
                    + (report.isEmpty()
                            ? "none"
                            : String.join(", ", RecordFields.ordered(report).keySet()))
                    + ". Correct the name, or add the metric to every report"));
        Object value = report.get(name);
        if (value == null || value instanceof Number) return (Number) value;
        throw new IllegalArgumentException(PrintableText.of("The metric '" + name + "' is a "
                + value.getClass().getSimpleName() + ". Report it as a single number"));
    }
}
