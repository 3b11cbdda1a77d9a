package io.mobula.data.parquet;

import io.mobula.data.Column;
import io.mobula.data.Schema;
import io.mobula.data.parquet.ArrowDurations.Unit;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The columns of a Parquet file as its writer has meant them, and the query that reads them.
 *
 * @param select the list of that query
 * @param hasNanos whether times of the old type INT96 are read with nanoseconds, which allow only the years 1678 to 2261
 */
record FileColumns(Schema schema, String select, boolean hasNanos) implements Serializable {
    /** @param units one for each column, or none */
    static FileColumns of(Session session, Path file, List<Unit> units, boolean hasNanos) {
        Schema stored = session.describeAfresh("SELECT *" + from(file, hasNanos));
        var replaced = new StringJoiner(", ", "* REPLACE (", ")").setEmptyValue("*");
        for (int i = 0; units.size() == stored.columns().size() && i < units.size(); i++) {
            Column column = stored.columns().get(i);
            duration(column, units.get(i)).ifPresent(sql -> replaced.add(sql + " AS " + Sql.name(column.name())));
        }
        String select = replaced.toString();
        return new FileColumns(
                select.equals("*") ? stored : session.describeAfresh("SELECT " + select + from(file, hasNanos)),
                select,
                hasNanos);
    }

    /** A value that cannot be read fails only the actions that use its column. */
    private static Optional<String> duration(Column column, Unit unit) {
        String name = Sql.name(column.name());
        String start = "The column '" + column.name() + "' has ";
        // Other programs copy the metadata when they write the rows again, also with other types.
        if (!(unit == Unit.NESTED
                ? column.type().contains("BIGINT")
                : column.type().equals("BIGINT"))) return Optional.empty();
        return switch (unit) {
            case NO_DURATION -> Optional.empty();
            case SECONDS -> Optional.of("to_microseconds(" + name + " * 1000000)");
            case MILLISECONDS -> Optional.of("to_microseconds(" + name + " * 1000)");
            case MICROSECONDS -> Optional.of("to_microseconds(" + name + ")");
            case NANOSECONDS ->
                Optional.of("CASE WHEN " + name + " % 1000 <> 0 THEN error("
                        + Sql.text(
                                start
                                        + "a duration with nanoseconds, but an INTERVAL keeps only microseconds. Drop the column, or write it as a number.")
                        + ") ELSE to_microseconds(" + name + " // 1000) END");
            case NESTED ->
                Optional.of("CASE WHEN " + name + " IS NOT NULL THEN error("
                        + Sql.text(
                                start
                                        + "durations within a list, a map or a struct, which would lose their unit. Drop the column, or write them as numbers.")
                        + ") ELSE " + name + " END");
        };
    }

    String from(Path file) {
        return from(file, hasNanos);
    }

    private static String from(Path file, boolean hasNanos) {
        return from(file, hasNanos ? "timestamp_ns" : "timestamp");
    }

    /** Without {@code hive_partitioning}, a folder {@code x=5} would overwrite the column {@code x}. */
    static String from(Path file, String int96) {
        return " FROM read_parquet(" + Sql.fileToRead(file) + ", hive_partitioning = false, int96_as = '" + int96
                + "')";
    }
}
