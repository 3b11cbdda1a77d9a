package io.mobula.workflow.file.kind;

import io.mobula.api.Mobula;
import io.mobula.api.Secret;
import io.mobula.api.spi.RunStorage;
import io.mobula.workflow.file.StepValues;
import io.mobula.workflow.spi.JdbcUrls;
import io.mobula.workflow.spi.jdbc.JdbcValues;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Connects a step {@code sql} to its database. It holds the values of secrets. */
final class SqlDatabase {
    /** A colon within the name marks a database that is no plain file, as in {@code :memory:} or {@code md:shop}. */
    private static final Pattern RELATIVE_FILE =
            Pattern.compile("jdbc:(?:sqlite:(?:file:)?|duckdb:)(?!.*mode=memory)([^/~:?;][^:?;]*+)(?:[?;]|$)");

    private final String url;
    private final Properties login = new Properties();

    private SqlDatabase(String url) {
        this.url = url;
    }

    /** Throws {@link IllegalArgumentException} for a URL that cannot work. The messages leave it out. */
    static void check(StepValues database) {
        if (!database.oneOf("url", "url-in-secret").equals("url")) return;
        if (JdbcUrls.hasPassword(database.text("url")))
            throw new IllegalArgumentException(
                    "the URL has a password or a key, which runs would record. Name a secret in \"password\", or use \"url-in-secret\"");
        var _ = driver(database.text("url"));
    }

    static SqlDatabase of(StepValues values) {
        var database = new SqlDatabase(
                values.has("url")
                        ? values.text("url")
                        : Secret.read(values.text("url-in-secret")).reveal().strip());
        if (values.has("user")) database.login.setProperty("user", values.text("user"));
        if (values.has("password"))
            database.login.setProperty(
                    "password", Secret.read(values.text("password")).reveal());
        JdbcValues.configure(database.url, database.login);
        // The server then finds the ends of a script's statements. Values are still bound.
        if (JdbcValues.isMySql(database.url)) database.login.setProperty("allowMultiQueries", "true");
        return database;
    }

    /** On a cluster, a relative path would create an empty database in the folder in which the node was started. */
    void refuseNewFileOnNode() throws SqlFailure {
        Matcher file = RELATIVE_FILE.matcher(url);
        if (file.lookingAt()
                && !RunStorage.of(Mobula.current()).isEmbedded()
                && Files.notExists(Path.of(file.group(1))))
            throw SqlFailure.refusal("the URL has a relative path, and the node's folder "
                    + Path.of("").toAbsolutePath()
                    + " has no such database. Write an absolute path that every node sees");
    }

    private static Driver driver(String url) {
        String none =
                "no JDBC driver accepts the URL. Check that it begins with jdbc:, and name the driver's jar in \"class-path\"";
        try {
            return JdbcUrls.driver(url, SqlDatabase.class).orElseThrow(() -> new IllegalArgumentException(none));
        } catch (SQLException malformed) {
            throw new IllegalArgumentException(none, malformed);
        }
    }

    /** @param isForQueries false if a text may be a script or a command, which MySQL's server cannot prepare */
    Connection connect(boolean isForQueries) throws SQLException {
        if (isForQueries) JdbcValues.prepareOnServer(url, login);
        return driver(url).connect(url, login);
    }

    /** PostgreSQL's driver gives a session the zone of its JVM, so the date of a time would depend on the node. */
    void setZone(Connection connection) throws SQLException {
        if (!isPostgres()) return;
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TIME ZONE 'UTC'");
        }
    }

    private boolean isPostgres() {
        return url.startsWith("jdbc:postgresql:");
    }
}
