package io.mobula.data;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.StringJoiner;

/** Prepares and reads a file of SQLite without Mobula, so that its content judges a step. */
abstract class SqliteFixture extends SqlStepFixture {
    @Override
    String url() {
        return fileUrl();
    }

    final String fileUrl() {
        return "jdbc:sqlite:" + folder.resolve("shop.db");
    }

    final void prepare(String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection(fileUrl());
                Statement statement = connection.createStatement()) {
            for (String sql : statements) statement.execute(sql);
        }
    }

    /** The first column of all rows, with spaces between them. */
    final String content(String query) throws SQLException {
        try (Connection connection = DriverManager.getConnection(fileUrl());
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            var values = new StringJoiner(" ");
            while (rows.next()) values.add(rows.getString(1));
            return values.toString();
        }
    }
}
