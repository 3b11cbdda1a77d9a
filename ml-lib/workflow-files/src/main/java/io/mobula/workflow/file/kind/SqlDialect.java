package io.mobula.workflow.file.kind;

import io.mobula.workflow.spi.SqliteNumbers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The databases that the step {@code sql} treats in a way of their own. */
enum SqlDialect {
    POSTGRES,
    DUCKDB,
    SQLITE,
    MYSQL,
    SQL_SERVER,
    ORACLE,
    OTHER;

    /** For the check of a file, which has no connection. */
    static Optional<SqlDialect> ofUrl(String url) {
        if (url.startsWith("jdbc:sqlite:")) return Optional.of(SQLITE);
        if (url.startsWith("jdbc:duckdb:")) return Optional.of(DUCKDB);
        return url.startsWith("jdbc:postgresql:") ? Optional.of(POSTGRES) : Optional.empty();
    }

    /** Asks the driver, because a URL may be that of a wrapper. */
    static SqlDialect of(Connection connection) throws SQLException {
        return switch (String.valueOf(connection.getMetaData().getDatabaseProductName())) {
            case "PostgreSQL" -> POSTGRES;
            case "DuckDB" -> DUCKDB;
            case SqliteNumbers.PRODUCT -> SQLITE;
            case "MySQL", "MariaDB" -> MYSQL;
            case "Microsoft SQL Server" -> SQL_SERVER;
            case "Oracle" -> ORACLE;
            default -> OTHER;
        };
    }
}
