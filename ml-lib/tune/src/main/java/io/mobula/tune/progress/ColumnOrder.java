package io.mobula.tune.progress;

import java.util.Comparator;

/** The order of the values in a column of trials: numbers by size, and then texts. */
public final class ColumnOrder {
    public static final Comparator<Object> ASCENDING = (a, b) -> {
        if (a instanceof Number x && b instanceof Number y) return Double.compare(x.doubleValue(), y.doubleValue());
        if (a instanceof Number || b instanceof Number) return a instanceof Number ? -1 : 1;
        return a.toString().compareTo(b.toString());
    };

    private ColumnOrder() {}

    /**
     * Sorts trials by a column. Trials without a value come last in both directions.
     *
     * @param sort the name of the column; after a minus sign for the descending order
     */
    public static Comparator<TrialRow> of(String sort) {
        boolean descending = sort.startsWith("-");
        String column = descending ? sort.substring(1) : sort;
        return Comparator.<TrialRow, Object>comparing(
                        row -> row.get(column), Comparator.nullsLast(descending ? ASCENDING.reversed() : ASCENDING))
                .thenComparingInt(TrialRow::number);
    }
}
