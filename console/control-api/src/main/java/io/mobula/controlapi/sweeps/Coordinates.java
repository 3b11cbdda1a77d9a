package io.mobula.controlapi.sweeps;

import io.mobula.tune.progress.ColumnOrder;
import io.mobula.tune.progress.SweepProgress;
import io.mobula.tune.progress.TrialRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The schema {@code TrialCoordinates}: the data of a plot with parallel coordinates. */
record Coordinates(List<String> trials, int failed, int total, List<Axis> axes) {
    private static final String VALUE = "value";
    private static final int MOST_TRIALS = 5_000;
    private static final int BEST_TRIALS = 500;
    private static final int MOST_PARAMETERS = 16;
    private static final int MOST_CATEGORIES = 50;

    record Axis(
            String column,
            String name,
            boolean log,
            Optional<List<String>> categories,
            List<? extends @Nullable Object> values) {}

    static Coordinates of(SweepProgress sweep) {
        List<TrialRow> all = sweep.trials().stream()
                .filter(row -> row.counts() || hasFailed(row))
                .sorted(Comparator.comparing(Coordinates::hasFailed).thenComparing(sweep.bestFirst()))
                .toList();
        List<TrialRow> shown = selection(all);
        List<Axis> axes = new ArrayList<>(SweepView.names(shown, TrialRow::config).stream()
                .flatMap(name ->
                        axis(
                                shown,
                                TrialRow.CONFIG + name,
                                name,
                                sweep.setup().logScaled().contains(name))
                                .stream())
                .limit(MOST_PARAMETERS)
                .toList());
        axis(shown, VALUE, sweep.setup().objective(), false).ifPresent(axes::add);
        int failed = (int) shown.stream().filter(Coordinates::hasFailed).count();
        return new Coordinates(shown.stream().map(TrialRow::id).toList(), failed, all.size(), axes);
    }

    private static boolean hasFailed(TrialRow row) {
        return row.stage() == TrialRow.Stage.FAILED;
    }

    private static List<TrialRow> selection(List<TrialRow> bestFirst) {
        if (bestFirst.size() <= MOST_TRIALS) return bestFirst;
        double stride = (bestFirst.size() - BEST_TRIALS) / (double) (MOST_TRIALS - BEST_TRIALS);
        return IntStream.range(0, MOST_TRIALS)
                .mapToObj(i -> bestFirst.get(i < BEST_TRIALS ? i : BEST_TRIALS + (int) ((i - BEST_TRIALS) * stride)))
                .toList();
    }

    /** Empty for a parameter with too many different texts. */
    private static Optional<Axis> axis(List<TrialRow> trials, String column, String name, boolean log) {
        List<@Nullable Object> values = trials.stream()
                .map(row -> column.equals(VALUE) && hasFailed(row) ? null : row.get(column))
                .toList();
        if (values.stream().noneMatch(String.class::isInstance))
            return Optional.of(new Axis(column, name, log, Optional.empty(), values));
        List<String> categories = values.stream()
                .filter(Objects::nonNull)
                .sorted(ColumnOrder.ASCENDING)
                .map(Object::toString)
                .distinct()
                .toList();
        if (categories.size() > MOST_CATEGORIES) return Optional.empty();
        List<@Nullable Integer> indexes = values.stream()
                .map(value -> value == null ? null : categories.indexOf(value.toString()))
                .toList();
        return Optional.of(new Axis(column, name, false, Optional.of(categories), indexes));
    }
}
