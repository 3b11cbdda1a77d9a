package io.mobula.data.sql;

import io.mobula.data.Schema;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Collectors;

/** Turns names, text and paths into SQL in which they have no other meaning. */
public final class Sql {
    private Sql() {}

    /** The name of a column or a table. */
    public static String name(String name) {
        return '"' + withoutNul(name).replace("\"", "\"\"") + '"';
    }

    /** Names, separated by commas. */
    public static String names(Collection<String> names) {
        return names.stream().map(Sql::name).collect(Collectors.joining(", "));
    }

    /** A string literal. Also use it for the path of a file to write. */
    public static String text(String text) {
        return "'" + withoutNul(text).replace("'", "''") + "'";
    }

    /** The path of one file to read. DuckDB takes such a path as a pattern, so its wildcards are escaped. */
    public static String fileToRead(Path file) {
        return text(file.toAbsolutePath().toString().replaceAll("[\\[*?]", "[$0]"));
    }

    /** A query with these columns and no rows. */
    public static String empty(Schema schema) {
        return schema.columns().stream()
                .map(column -> "CAST(NULL AS " + column.type() + ") AS " + name(column.name()))
                .collect(Collectors.joining(", ", "SELECT ", " WHERE false"));
    }

    private static String withoutNul(String text) {
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("SQL cannot hold the character U+0000: " + text.replace('\0', '?'));
        }
        return text;
    }
}
