package io.mobula.train.feature;

import io.mobula.train.feature.EncoderException.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.stream.DoubleStream;

/**
 * Makes an encoder from statistics that something else has computed, such as a database. For a table or a list, call
 * {@code DataTable.fitEncoder} or {@link FeatureEncoder#fit} instead.
 *
 * <p>Thread safety: one thread.
 *
 * <p>Cost: it holds only the categories that the encoder keeps.
 */
public final class EncoderFitter {
    private static final int MAX_CATEGORIES = 10_000;
    private static final Comparator<Count> RAREST_FIRST =
            Comparator.comparingLong(Count::rows).thenComparing(Count::category, (a, b) -> Values.compare(b, a));

    /**
     * Describes the values of a column that are not missing.
     *
     * @param deviation the standard deviation of the population
     */
    public record Summary(double mean, double deviation, double min, double max) {}

    private record Count(Object category, long rows) {}

    private final Map<String, Features> columns = new LinkedHashMap<>();
    private final Map<String, Summary> summaries = new HashMap<>();
    private final Map<String, PriorityQueue<Count>> counts = new HashMap<>();

    public EncoderFitter(Features... features) {
        for (Features each : features)
            for (String column : each.columns())
                if (columns.put(column, each) != null)
                    throw new IllegalArgumentException(
                            "The features name the column " + Values.quote(column) + " twice");
        if (columns.isEmpty()) throw new IllegalArgumentException("An encoder needs at least one column");
    }

    /** The columns that need a {@link Summary}. */
    public List<String> summarizedColumns() {
        return columns.keySet().stream()
                .filter(column -> columns.get(column) instanceof Features.Numbers numbers && numbers.needsSummary())
                .toList();
    }

    /** The columns whose categories must be counted. */
    public List<String> countedColumns() {
        return columns.keySet().stream()
                .filter(column -> columns.get(column) instanceof Features.Categories)
                .toList();
    }

    public void summary(String column, Summary summary) {
        summaries.put(column, summary);
    }

    /** Notes how many rows have a category. Call it once for each category of the column. */
    public void count(String column, Object value, long rows) {
        if (!(columns.get(column) instanceof Features.Categories options))
            throw new IllegalArgumentException("The column " + Values.quote(column) + " has no categories");
        Object category = Values.category(column, value);
        if (category == null) return;
        PriorityQueue<Count> kept = counts.computeIfAbsent(column, _ -> new PriorityQueue<>(RAREST_FIRST));
        if (!kept.isEmpty()) Values.checkSameType(column, category, kept.element().category);
        kept.add(new Count(category, rows));
        if (kept.size() <= options.kept.orElse(MAX_CATEGORIES)) return;
        if (options.kept.isEmpty())
            throw cannotFit(column, "has more than " + MAX_CATEGORIES + " categories. Set mostFrequent(count)");
        kept.remove();
    }

    /** Computes the statistics of rows in memory. */
    void addAll(List<?> rows) {
        for (String column : summarizedColumns()) {
            double[] values = rows.stream()
                    .mapToDouble(row -> Values.number(column, Columns.read(row, column)))
                    .filter(value -> !Double.isNaN(value))
                    .toArray();
            if (values.length > 0) summary(column, summarize(values));
        }
        for (String column : countedColumns()) {
            Map<Object, Long> found = new LinkedHashMap<>();
            for (Object row : rows) {
                Object category = Values.category(column, Columns.read(row, column));
                if (category != null) found.merge(category, 1L, Long::sum);
            }
            found.forEach((category, count) -> count(column, category, count));
        }
    }

    private static Summary summarize(double[] values) {
        DoubleSummaryStatistics all = DoubleStream.of(values).summaryStatistics();
        double mean = all.getAverage();
        double squares =
                DoubleStream.of(values).map(x -> (x - mean) * (x - mean)).sum();
        return new Summary(mean, Math.sqrt(squares / values.length), all.getMin(), all.getMax());
    }

    public FeatureEncoder finish() {
        List<ColumnEncoder> encoders = new ArrayList<>();
        columns.forEach((column, features) -> encoders.add(
                switch (features) {
                    case Features.Numbers numbers -> fit(column, numbers);
                    case Features.Categories categories -> fit(column, categories);
                }));
        return new FeatureEncoder(encoders);
    }

    private NumberEncoder fit(String column, Features.Numbers options) {
        if (!options.needsSummary())
            return new NumberEncoder(column, 0, 1, options.missing, options.fill.orElse(Double.NaN));
        Summary summary = summaries.get(column);
        if (summary == null) throw withoutValues(column);
        if (!Double.isFinite(summary.mean + summary.deviation + (summary.max - summary.min)))
            throw cannotFit(column, "has values from " + summary.min + " to " + summary.max + ". Remove the largest");
        double fill = options.missing == MissingRule.FILL ? options.fill.orElse(summary.mean) : Double.NaN;
        // Rounding can give a constant column a tiny deviation, which would blow up every other value.
        boolean varies = summary.min < summary.max && summary.deviation > 0;
        return switch (options.scaling) {
            case NONE -> new NumberEncoder(column, 0, 1, options.missing, fill);
            case STANDARD ->
                new NumberEncoder(column, summary.mean, varies ? summary.deviation : 1, options.missing, fill);
            case MIN_MAX ->
                new NumberEncoder(column, summary.min, varies ? summary.max - summary.min : 1, options.missing, fill);
        };
    }

    private CategoryEncoder fit(String column, Features.Categories options) {
        PriorityQueue<Count> kept = counts.get(column);
        if (kept == null) throw withoutValues(column);
        Optional<Object> fill = options.missing == MissingRule.FILL
                ? Optional.of(Collections.max(kept, RAREST_FIRST).category)
                : Optional.empty();
        return new CategoryEncoder(
                column,
                kept.stream().map(Count::category).sorted(Values::compare).toList(),
                new CategoryEncoder.Rules(options.isOneHot, options.allowsUnknown, options.missing, fill));
    }

    private static EncoderException withoutValues(String column) {
        return cannotFit(column, "has no values. Check the rows, or leave the column out");
    }

    private static EncoderException cannotFit(String column, String problem) {
        return new EncoderException(
                Code.ENCODER_CANNOT_FIT,
                "The encoder cannot be fitted: the column " + Values.quote(column) + " " + problem);
    }
}
