package io.mobula.data.jdbc;

import io.mobula.workflow.spi.jdbc.SqlDialect;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/**
 * Protects the rows of other tables from a {@code REPLACE}. It deletes every row first, so {@code ON DELETE CASCADE}
 * would also act for the keys that it then inserts again.
 */
final class ReferringRows {
    private static final Set<Integer> CHANGING_RULES = Set.of(
            DatabaseMetaData.importedKeyCascade,
            DatabaseMetaData.importedKeySetNull,
            DatabaseMetaData.importedKeySetDefault);

    /** The driver's metadata do not tell two keys of one table apart. */
    private static final String KEYS_OF_SQLITE = """
            SELECT t.name, k.id, k."from",
              coalesce(k."to", (SELECT name FROM pragma_table_info(k."table") WHERE pk = k.seq + 1))
            FROM sqlite_master t, pragma_foreign_key_list(t.name) k
            WHERE t.type = 'table' AND k."table" = ?1 COLLATE NOCASE AND t.name <> ?1 COLLATE NOCASE
              AND k.on_delete IN ('CASCADE', 'SET NULL', 'SET DEFAULT')
              AND (SELECT foreign_keys FROM pragma_foreign_keys)""";

    /** One column of a foreign key. {@code table} is quoted, and {@code referred} is a column of the replaced table. */
    private record KeyColumn(String table, String key, String name, String referred) {}

    private final Connection connection;
    private final SqlDialect dialect;

    ReferringRows(Connection connection, SqlDialect dialect) {
        this.connection = connection;
        this.dialect = dialect;
    }

    /** Fails if deleting the rows of the table would change a row that refers to one of the staged rows. */
    void refuseLoss(String table, String staging, List<Target> targets) throws SQLException {
        for (List<KeyColumn> key : foreignKeys(table)) {
            if (!key.stream().allMatch(column -> isWritten(column.referred(), targets))) continue;
            var same = new StringJoiner(" AND ");
            for (KeyColumn column : key)
                same.add("s." + Identifiers.quote(connection, column.referred()) + " = r."
                        + Identifiers.quote(connection, column.name()));
            String other = key.getFirst().table();
            try (Statement statement = connection.createStatement();
                    ResultSet found = statement.executeQuery("SELECT 1 FROM " + other + " r JOIN "
                            + Identifiers.table(connection, staging) + " s ON " + same + " LIMIT 1")) {
                if (found.next())
                    throw new SQLException("REPLACE deletes all rows first, so the ON DELETE rule of " + other
                            + " would delete or change its rows, although the new rows have the keys that they refer to."
                            + " Delete those rows first, or write another table and merge it with SQL");
            }
        }
    }

    private static boolean isWritten(String column, List<Target> targets) {
        return targets.stream().anyMatch(target -> target.field().name().equalsIgnoreCase(column));
    }

    private Collection<List<KeyColumn>> foreignKeys(String table) throws SQLException {
        List<KeyColumn> columns = switch (dialect) {
            case SQLITE -> ofSqlite(table.substring(table.lastIndexOf('.') + 1));
            case POSTGRES, MYSQL -> ofMetadata(table);
            default -> List.of();
        };
        return columns.stream()
                .collect(Collectors.groupingBy(
                        column -> List.of(column.table(), column.key()), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private List<KeyColumn> ofSqlite(String table) throws SQLException {
        var columns = new ArrayList<KeyColumn>();
        try (PreparedStatement statement = connection.prepareStatement(KEYS_OF_SQLITE)) {
            statement.setString(1, table);
            try (ResultSet keys = statement.executeQuery()) {
                while (keys.next())
                    columns.add(new KeyColumn(
                            Identifiers.quote(connection, keys.getString(1)),
                            keys.getString(2),
                            keys.getString(3),
                            keys.getString(4)));
            }
        }
        return columns;
    }

    private List<KeyColumn> ofMetadata(String table) throws SQLException {
        // MySQL's drivers call a schema a catalog.
        boolean isCatalog = dialect == SqlDialect.MYSQL;
        List<String> parts = List.of(table.split("\\.", -1));
        String current = isCatalog ? connection.getCatalog() : connection.getSchema();
        String schema = parts.size() > 1 ? parts.get(parts.size() - 2) : current;
        var columns = new ArrayList<KeyColumn>();
        try (ResultSet keys = connection
                .getMetaData()
                .getExportedKeys(isCatalog ? schema : null, isCatalog ? null : schema, parts.getLast())) {
            while (keys.next()) {
                String otherSchema = keys.getString(isCatalog ? "FKTABLE_CAT" : "FKTABLE_SCHEM");
                String other = keys.getString("FKTABLE_NAME");
                boolean isOwn = other.equals(parts.getLast()) && Objects.equals(otherSchema, schema);
                if (isOwn || !CHANGING_RULES.contains(keys.getInt("DELETE_RULE"))) continue;
                columns.add(new KeyColumn(
                        Identifiers.join(connection, List.of(otherSchema, other), "."),
                        keys.getString("FK_NAME"),
                        keys.getString("FKCOLUMN_NAME"),
                        keys.getString("PKCOLUMN_NAME")));
            }
        }
        return columns;
    }
}
