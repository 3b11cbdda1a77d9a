package io.mobula.data.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.StringJoiner;

/** Quotes names as a database wants it, so that they stay names. */
final class Identifiers {
    private Identifiers() {}

    static String quote(Connection connection, String name) throws SQLException {
        String quote = connection.getMetaData().getIdentifierQuoteString().strip();
        if (quote.isEmpty()) quote = "\"";
        return quote + name.replace(quote, quote + quote) + quote;
    }

    static String join(Connection connection, List<String> names, String separator) throws SQLException {
        var joined = new StringJoiner(separator);
        for (String name : names) joined.add(quote(connection, name));
        return joined.toString();
    }

    /** @param name a table, perhaps after its schema and a point */
    static String table(Connection connection, String name) throws SQLException {
        return join(connection, List.of(name.split("\\.", -1)), ".");
    }
}
