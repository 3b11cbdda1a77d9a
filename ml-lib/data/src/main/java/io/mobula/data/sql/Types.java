package io.mobula.data.sql;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts between types without changing a value. DuckDB's own casts round, and turn numbers into text. */
public final class Types {
    /** The type of a column that holds only nulls. */
    public static final String NULL = "\"NULL\"";

    private static final String NUMBER = "U?(TINY|SMALL|BIG|HUGE)INT|U?INTEGER|FLOAT|DOUBLE|DECIMAL\\(\\d+, ?\\d+\\)";
    private static final String LOCAL_TIME = "DATE|TIMESTAMP(_S|_MS|_NS)?";
    private static final String INSTANT = "TIMESTAMP WITH TIME ZONE|TIMESTAMPTZ_NS";

    private Types() {}

    /** The type for the values of both, if they are of one kind, such as numbers. */
    public static Optional<String> common(Session session, String one, String other) {
        if (one.equals(other) || other.equals(NULL)) return Optional.of(one);
        if (one.equals(NULL)) return Optional.of(other);
        for (String kind : new String[] {NUMBER, LOCAL_TIME, INSTANT}) {
            if (!one.matches(kind) || !other.matches(kind)) continue;
            String type = session.describe(
                            "SELECT CAST(NULL AS " + one + ") UNION ALL SELECT CAST(NULL AS " + other + ")")
                    .columns()
                    .getFirst()
                    .type();
            return Optional.of(type.equals("FLOAT") ? "DOUBLE" : type);
        }
        return Optional.empty();
    }

    /** The list of a {@code SELECT} that turns one schema into another. Missing columns are null. */
    public static String conform(Schema from, Schema to) {
        return to.columns().stream()
                .map(target -> from.find(target.name())
                                .map(column -> convert(column, target.type()))
                                .orElse("CAST(NULL AS " + target.type() + ")")
                        + " AS " + Sql.name(target.name()))
                .collect(Collectors.joining(", "));
    }

    /** The column in another type. The query fails for a value that would change. */
    private static String convert(Column column, String type) {
        String name = Sql.name(column.name());
        if (column.type().equals(type)) return name;
        String cast = "CAST(" + name + " AS " + type + ")";
        if (column.type().equals(NULL)) return cast;
        return "CASE WHEN TRY_CAST(" + cast + " AS " + column.type() + ") IS NOT DISTINCT FROM " + name + " THEN "
                + cast
                + " ELSE error("
                + Sql.text("The column '" + column.name() + "' has a value that " + type + " cannot hold exactly: ")
                + " || CAST(" + name + " AS VARCHAR)) END";
    }
}
