package io.mobula.data.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The rows of other tables that a foreign key deletes or changes together with the rows of one table. */
final class DependentRows {
    private static final Set<Integer> CHANGING_RULES = Set.of(
            DatabaseMetaData.importedKeyCascade,
            DatabaseMetaData.importedKeySetNull,
            DatabaseMetaData.importedKeySetDefault);

    /** @param table with its schema, if the database names one */
    private record Reference(String table, String column) {
        /** Changes if a row goes or gets another value in the column. */
        List<Long> count(Connection connection) throws SQLException {
            String name = Identifiers.quote(connection, column);
            try (Statement statement = connection.createStatement();
                    ResultSet row = statement.executeQuery("SELECT count(%1$s), count(DISTINCT %1$s) FROM %2$s"
                            .formatted(name, Identifiers.table(connection, table)))) {
                return row.next() ? List.of(row.getLong(1), row.getLong(2)) : List.of();
            }
        }
    }

    private DependentRows() {}

    /** Deletes all rows of the table. Throws if that has changed another table, and the caller must then roll back. */
    static void deleteAllOf(Connection connection, String table) throws SQLException {
        List<Reference> references = referencesTo(connection, table);
        var before = new ArrayList<List<Long>>();
        for (Reference reference : references) before.add(reference.count(connection));
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM " + Identifiers.table(connection, table));
        }
        for (int i = 0; i < references.size(); i++)
            if (!references.get(i).count(connection).equals(before.get(i)))
                throw new SQLException(
                        "replacing its rows would delete or change rows of %s, whose column %s refers to them. Empty that table first, or write to another table and merge the rows in SQL"
                                .formatted(references.get(i).table, references.get(i).column));
    }

    private static List<Reference> referencesTo(Connection connection, String table) throws SQLException {
        DatabaseMetaData database = connection.getMetaData();
        int point = table.lastIndexOf('.');
        String name = table.substring(point + 1);
        boolean hasSchemas = database.supportsSchemasInDataManipulation();
        String catalog = point < 0 || hasSchemas ? connection.getCatalog() : table.substring(0, point);
        String schema = point >= 0 && hasSchemas ? table.substring(table.lastIndexOf('.', point - 1) + 1, point) : null;
        var references = new ArrayList<Reference>();
        try (ResultSet keys = database.getExportedKeys(catalog, schema, name)) {
            while (keys.next()) {
                String other = qualified(keys, "FK", hasSchemas);
                if (CHANGING_RULES.contains(keys.getInt("DELETE_RULE"))
                        && !other.equals(qualified(keys, "PK", hasSchemas)))
                    references.add(new Reference(other, keys.getString("FKCOLUMN_NAME")));
            }
        }
        return references;
    }

    private static String qualified(ResultSet keys, String side, boolean hasSchemas) throws SQLException {
        String outer = keys.getString(side + (hasSchemas ? "TABLE_SCHEM" : "TABLE_CAT"));
        return (outer == null || outer.isEmpty() ? "" : outer + ".") + keys.getString(side + "TABLE_NAME");
    }
}
