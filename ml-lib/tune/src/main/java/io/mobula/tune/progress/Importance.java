package io.mobula.tune.progress;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The share of the differences between trials that one parameter explains by itself: its first-order Sobol' index for
 * the ranks of the objective. Ranks keep a few extreme values from hiding all else. Effects that need two parameters
 * together are in neither share.
 *
 * <p>The ranks are predicted from the parameter: by the mean for each choice, and by a line of about √n straight pieces
 * for numbers. Means of ranges would miss a valley within a range. The estimate is the adjusted R², which is near 0 for
 * a parameter without an effect, however many choices it has.
 *
 * @param share from 0 to 1
 */
public record Importance(String parameter, double share) {
    /** With fewer trials the estimate is mostly noise. */
    public static final int LEAST_TRIALS = 10;

    /**
     * The configurations that an estimate can use. Their trials have ended with a value, and were not cut short by a
     * cancel. Repeats count once, or any parameter would explain the differences between them and all others.
     */
    public static List<Configuration> usable(List<TrialRow> trials, int repeats) {
        return Configuration.of(
                trials.stream()
                        .filter(row -> row.stage() == TrialRow.Stage.ENDED
                                && !row.status().equals("CANCELLED"))
                        .toList(),
                repeats);
    }

    /**
     * Estimates the shares from {@link #usable} configurations, and returns the highest first. A parameter is left out
     * if it has only one value, or another text in every trial. The list is empty if all trials are equally good.
     */
    public static List<Importance> of(List<Configuration> usable) {
        if (usable.size() < LEAST_TRIALS) return List.of();
        double[] ranks = ranks(usable.stream().map(Configuration::mean).toArray());
        List<TrialRow> trials =
                usable.stream().map(one -> one.trials().getFirst()).toList();
        Set<String> parameters = new LinkedHashSet<>();
        trials.forEach(row -> parameters.addAll(row.config().keySet()));
        List<Importance> all = new ArrayList<>();
        for (String parameter : parameters) {
            Object[] values =
                    trials.stream().map(row -> row.config().get(parameter)).toArray();
            explainedShare(values, ranks).ifPresent(share -> all.add(new Importance(parameter, share)));
        }
        all.sort(Comparator.comparingDouble(Importance::share).reversed());
        return all;
    }

    /** Equal values share the mean of their ranks. */
    private static double[] ranks(Object[] values) {
        List<Integer> order = sortedIndexes(values);
        double[] ranks = new double[values.length];
        for (int from = 0, to = 0; from < values.length; from = to) {
            while (to < values.length && values[order.get(to)].equals(values[order.get(from)])) to++;
            for (int index : order.subList(from, to)) ranks[index] = (from + to - 1) / 2.0;
        }
        return ranks;
    }

    private static List<Integer> sortedIndexes(Object[] values) {
        return IntStream.range(0, values.length)
                .boxed()
                .sorted(Comparator.comparing(index -> values[index], ColumnOrder.ASCENDING))
                .toList();
    }

    /** Only the trials that have the parameter tell its effect. Whether they have it is the effect of another one. */
    private static OptionalDouble explainedShare(@Nullable Object[] values, double[] ranks) {
        double[] own = IntStream.range(0, values.length)
                .filter(i -> values[i] != null)
                .mapToDouble(i -> ranks[i])
                .toArray();
        Fit all = Fit.ofMean(ranks);
        Fit without = Fit.ofMean(own);
        Fit with = predict(Arrays.stream(values).filter(Objects::nonNull).toArray(), own);
        if (with.freedom() == without.freedom() || with.freedom() == 0 || all.squaredErrors() == 0)
            return OptionalDouble.empty();
        double explained = without.squaredErrors() - with.variance() * without.freedom();
        return OptionalDouble.of(Math.max(0, explained / all.squaredErrors()));
    }

    /** Numbers are choices too if only a few of them differ. */
    private static Fit predict(Object[] values, double[] ranks) {
        Object[] numbers =
                Arrays.stream(values).filter(Number.class::isInstance).toArray();
        int pieces = (int) Math.round(Math.sqrt(numbers.length));
        boolean hasLine = Arrays.stream(numbers).distinct().count() > pieces + 1;
        DoubleStream.Builder onLine = DoubleStream.builder();
        var byChoice = new LinkedHashMap<Object, DoubleStream.Builder>();
        for (int i = 0; i < values.length; i++)
            if (hasLine && values[i] instanceof Number) onLine.add(ranks[i]);
            else
                byChoice.computeIfAbsent(values[i], _ -> DoubleStream.builder()).add(ranks[i]);
        Fit fit = Fit.EMPTY;
        for (DoubleStream.Builder choice : byChoice.values())
            fit = fit.plus(Fit.ofMean(choice.build().toArray()));
        if (!hasLine) return fit;
        double[] positions = Arrays.stream(ranks(numbers))
                .map(rank -> rank / (numbers.length - 1))
                .toArray();
        return fit.plus(Fit.ofPieces(pieces, positions, onLine.build().toArray()));
    }
}
