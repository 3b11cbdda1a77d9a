package io.mobula.data;

import io.mobula.data.operator.RandomPart;
import io.mobula.data.operator.RandomPart.Method;
import io.mobula.data.plan.Limits;
import io.mobula.data.plan.Plan;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;

/**
 * Says how {@link DataTable#split(Split)} divides rows at random.
 *
 * {@snippet :
 * List<DataTable> parts = flights.split(Split.shares(0.8, 0.2).stratified("late").seed(7));
 * }
 *
 * <p>Every row is in exactly one part. The same input and seed give the same parts. Thread safety: immutable.
 */
public final class Split implements Serializable {
    private static final long serialVersionUID = 1L;

    private final List<Double> shares;
    private final Method method;
    private final List<String> columns;
    private final long seed;

    private Split(List<Double> shares, Method method, List<String> columns, long seed) {
        this.shares = shares;
        this.method = method;
        this.columns = columns;
        this.seed = seed;
    }

    /** Each row goes to a part with the probability of its share. The shares must add up to 1. */
    public static Split shares(double... shares) {
        if (!Arrays.stream(shares).allMatch(share -> share >= 0)
                || Math.abs(Arrays.stream(shares).sum() - 1) > 1e-9) {
            throw new IllegalArgumentException(
                    "Shares must lie between 0 and 1 and add up to 1, but they are " + Arrays.toString(shares));
        }
        return new Split(Arrays.stream(shares).boxed().toList(), Method.ROWS, List.of(), 0);
    }

    /** Default: 0. */
    public Split seed(long seed) {
        return new Split(shares, method, columns, seed);
    }

    /** Keeps the rows with equal values in these columns in one part. The shares then count groups. */
    public Split byGroup(String... columns) {
        if (columns.length == 0) throw new IllegalArgumentException("byGroup needs a column");
        return with(Method.GROUPS, columns);
    }

    /**
     * Divides the rows of each value of these columns in exactly the shares, rounded to whole rows. Without columns, it
     * divides the whole table exactly. There may be 10,000 different values.
     */
    public Split stratified(String... columns) {
        return with(Method.STRATIFIED, columns);
    }

    private Split with(Method next, String[] names) {
        if (method != Method.ROWS)
            throw new IllegalStateException("A split is either by group or stratified, and only once");
        return new Split(shares, next, List.of(names), seed);
    }

    int parts() {
        return shares.size();
    }

    Plan part(Plan input, int part, Limits limits) {
        return new RandomPart(input, method, columns, seed, new RandomPart.Range(start(part), start(part + 1)), limits);
    }

    /** The sum of the shares before this part. */
    private double start(int part) {
        double sum = shares.subList(0, part).stream()
                .mapToDouble(Double::doubleValue)
                .sum();
        return part == shares.size() ? 1 : Math.min(1, sum);
    }
}
