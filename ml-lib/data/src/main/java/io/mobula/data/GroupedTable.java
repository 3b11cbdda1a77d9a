package io.mobula.data;

import io.mobula.data.operator.Group;
import java.util.List;

/** The groups of {@link DataTable#groupBy}. */
public final class GroupedTable {
    private final DataTable table;
    private final List<String> keys;

    GroupedTable(DataTable table, List<String> keys) {
        this.table = table;
        this.keys = keys;
    }

    /**
     * One row for each group, in no particular order: its keys, and then one column for each expression.
     *
     * @param expressions SQL with DuckDB's aggregates, such as {@code "avg(delay) AS delay"} or
     *     {@code "count(DISTINCT origin) AS origins"}
     */
    public DataTable aggregate(String... expressions) {
        if (expressions.length == 0) throw new IllegalArgumentException("aggregate needs an expression");
        return table.with(input -> new Group(input, keys, List.of(expressions)));
    }
}
