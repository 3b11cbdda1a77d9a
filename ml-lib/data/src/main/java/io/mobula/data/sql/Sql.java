package io.mobula.data.sql;

import io.mobula.data.Schema;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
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

    /** A name for a helper column that the schema does not have. It needs no quotes. */
    public static String unusedName(Schema schema, String purpose) {
        String name = "mobula_" + purpose;
        return schema.find(name).isEmpty() ? name : unusedName(schema, purpose + "_");
    }

    /**
     * An expression that finds the range in which a value lies, by binary search.
     *
     * @param bounds literals in ascending order; each is the first value of a range
     * @param results the result below the first bound, and then one for each bound
     */
    public static String search(String value, List<String> bounds, List<String> results) {
        if (bounds.isEmpty()) return results.getFirst();
        int middle = bounds.size() / 2;
        return "CASE WHEN " + value + " < " + bounds.get(middle) + " THEN "
                + search(value, bounds.subList(0, middle), results.subList(0, middle + 1)) + " ELSE "
                + search(value, bounds.subList(middle + 1, bounds.size()), results.subList(middle + 1, results.size()))
                + " END";
    }

    private static String withoutNul(String text) {
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("SQL cannot hold the character U+0000: " + text.replace('\0', '?'));
        }
        return text;
    }

    /** Whether an expression calls {@code random()} or makes a UUID, and so differs each time that it is computed. */
    public static boolean hasChance(String expression) {
        return expression.matches("(?is).*\\b(random|uuid|uuidv4|uuidv7|gen_random_uuid)\\s*\\(.*");
    }
}
