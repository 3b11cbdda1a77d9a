package io.mobula.data.arrow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBResultSet;
import org.jspecify.annotations.Nullable;

/**
 * Calls the native methods behind the driver's {@code arrowExportStream} and {@code registerArrowStream}. The public
 * methods wrap each stream in objects of Arrow Java, which need the second native library of {@code arrow-c-data}.
 */
final class DriverAccess {
    private DriverAccess() {}

    /** All private members of the driver that tables use. */
    record Members(Method export, Method register, Field result, Field connection) {}

    static Members members() throws SQLException {
        try {
            Class<?> natives = Class.forName("org.duckdb.DuckDBNative", true, DuckDBConnection.class.getClassLoader());
            return new Members(
                    opened(natives.getDeclaredMethod(
                            "duckdb_jdbc_arrow_stream", ByteBuffer.class, ByteBuffer.class, long.class)),
                    opened(natives.getDeclaredMethod(
                            "duckdb_jdbc_arrow_register", ByteBuffer.class, long.class, byte[].class)),
                    opened(DuckDBResultSet.class.getDeclaredField("resultRef")),
                    opened(DuckDBConnection.class.getDeclaredField("connRef")));
        } catch (ReflectiveOperationException e) {
            throw otherDriver(e);
        }
    }

    /** Returns the address of an {@code ArrowArrayStream} that takes over the result. */
    static long export(DuckDBConnection connection, ResultSet result, long batchRows) throws SQLException {
        Members driver = members();
        return (Long) Objects.requireNonNull(
                call(driver.export(), get(driver.result(), result), get(driver.connection(), connection), batchRows));
    }

    /** Makes the stream at this address a temporary view of the connection. */
    static void register(DuckDBConnection connection, long stream, String view) throws SQLException {
        Members driver = members();
        call(driver.register(), get(driver.connection(), connection), stream, view.getBytes(UTF_8));
    }

    private static <T extends AccessibleObject> T opened(T member) {
        member.setAccessible(true);
        return member;
    }

    private static Object get(Field field, Object owner) throws SQLException {
        try {
            Object value = field.get(owner);
            if (value == null) throw new SQLException("The connection to DuckDB is closed");
            return value;
        } catch (IllegalAccessException e) {
            throw otherDriver(e);
        }
    }

    private static @Nullable Object call(Method method, Object... arguments) throws SQLException {
        try {
            return method.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e.getCause());
        } catch (IllegalAccessException e) {
            throw otherDriver(e);
        }
    }

    private static SQLException otherDriver(ReflectiveOperationException e) {
        return new SQLException(
                "The class path has a version of duckdb_jdbc that Mobula cannot exchange rows with. "
                        + "Use the version that mobula-data depends on.",
                e);
    }
}
