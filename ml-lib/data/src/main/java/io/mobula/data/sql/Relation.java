package io.mobula.data.sql;

import io.mobula.data.Schema;

/**
 * Rows in a {@link Session}, as the query that returns them. Run it only once: it may read a stream.
 *
 * @param query a whole {@code SELECT} statement, without a semicolon
 */
public record Relation(String query, Schema schema) {
    public static Relation empty(Schema schema) {
        return new Relation(Sql.empty(schema), schema);
    }

    /** The {@code FROM} clause that reads these rows, with a space at each end. */
    public String from() {
        return " FROM (" + query + ") ";
    }
}
