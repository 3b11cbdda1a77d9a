package io.mobula.data;

import io.mobula.api.CheckReturnValue;
import io.mobula.data.jdbc.Database;
import java.io.Serializable;

/**
 * The address of a database. Its JDBC driver must be on the program's class path.
 *
 * {@snippet :
 * Jdbc shop = Jdbc.url("jdbc:postgresql://db/shop").user("reader").passwordSecret("db-password");
 * DataTable orders = DataTable.jdbc(shop, "SELECT * FROM orders");
 * }
 *
 * <p>It holds only the name of the password, so no plan, message or journal has the password itself.
 *
 * <p>Some columns get their type from their values. A decimal without a stated scale is {@code DECIMAL(38,10)} if its
 * values fit. Otherwise it gets the scale 20, or the nearest one that fits. If the values of a column of SQLite do not
 * fit its declared type, it gets the first type that they fit: {@code BIGINT}, {@code DOUBLE}, {@code DECIMAL(38,10)},
 * {@code VARCHAR} or {@code BLOB}.
 *
 * <p>MySQL's {@code YEAR}, and its {@code BIT} with several bits, are integers. For Snowflake, Mobula sets the
 * session's {@code TIME_OUTPUT_FORMAT} to nine digits for fractions of a second.
 *
 * <p>Thread safety: immutable.
 */
@CheckReturnValue
public final class Jdbc implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Says what a write does with the rows that the database's table has already. */
    public enum Mode {
        /** Keeps them. A workflow's step that is repeated adds its rows only once. */
        APPEND,
        /** Deletes them in the transaction that adds the new ones. */
        REPLACE
    }

    private final Database database;

    private Jdbc(Database database) {
        this.database = database;
    }

    /** Failure: {@code IllegalArgumentException} if the URL contains a password. */
    public static Jdbc url(String url) {
        return new Jdbc(new Database(url, null, null, null));
    }

    public Jdbc user(String name) {
        return new Jdbc(new Database(database.url(), name, database.secret(), database.variable()));
    }

    /** Takes the password from the secret of this name, as {@code mobula secret set} stores it. */
    public Jdbc passwordSecret(String name) {
        return new Jdbc(new Database(database.url(), database.user(), name, null));
    }

    /** Takes the password from an environment variable, which the program and every node must have. */
    public Jdbc passwordVariable(String name) {
        return new Jdbc(new Database(database.url(), database.user(), null, name));
    }

    Database database() {
        return database;
    }

    @Override
    public String toString() {
        return database.url();
    }
}
