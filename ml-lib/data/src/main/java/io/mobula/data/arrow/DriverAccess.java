package io.mobula.data.arrow;

import static java.nio.charset.StandardCharsets.UTF_8;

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
 * methods wrap each stream in objects of Arrow Java, which need a second native library and JVM flags.
 */
final class DriverAccess {
    private DriverAccess() {}

    /** Returns the address of an {@code ArrowArrayStream} that takes over the result. */
    static long export(DuckDBConnection connection, ResultSet result, long batchRows) throws SQLException {
        Object address = call(
                "duckdb_jdbc_arrow_stream",
                new Class<?>[] {ByteBuffer.class, ByteBuffer.class, long.class},
                field(DuckDBResultSet.class, "resultRef", result),
                field(DuckDBConnection.class, "connRef", connection),
                batchRows);
        return (Long) Objects.requireNonNull(address);
    }

    /** Makes the stream at this address a temporary view of the connection. */
    static void register(DuckDBConnection connection, long stream, String view) throws SQLException {
        call(
                "duckdb_jdbc_arrow_register",
                new Class<?>[] {ByteBuffer.class, long.class, byte[].class},
                field(DuckDBConnection.class, "connRef", connection),
                stream,
                view.getBytes(UTF_8));
    }

    private static Object field(Class<?> type, String name, Object owner) throws SQLException {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            Object value = field.get(owner);
            if (value == null) throw new SQLException("The connection to DuckDB is closed");
            return value;
        } catch (ReflectiveOperationException e) {
            throw otherDriver(e);
        }
    }

    private static @Nullable Object call(String name, Class<?>[] types, Object... arguments) throws SQLException {
        try {
            Method method = Class.forName("org.duckdb.DuckDBNative", true, DuckDBConnection.class.getClassLoader())
                    .getDeclaredMethod(name, types);
            method.setAccessible(true);
            return method.invoke(null, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e.getCause());
        } catch (ReflectiveOperationException e) {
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
