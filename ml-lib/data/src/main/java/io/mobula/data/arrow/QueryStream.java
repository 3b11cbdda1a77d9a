package io.mobula.data.arrow;

import java.sql.SQLException;
import java.sql.Statement;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** The result of a query as Arrow batches. The connection can run nothing else until the stream has ended. */
public final class QueryStream implements AutoCloseable {
    private static final int GET_NEXT = 8;
    private static final int GET_LAST_ERROR = 16;
    private static final int RELEASE = 24;

    private final Statement statement;
    private final ArrowType type;
    private long stream;

    /** The form in which a stream sends the DuckDB types that Arrow lacks. */
    public enum Types {
        /** As extension types, from which DuckDB gets the same values back. */
        LOSSLESS,
        /** As the nearest of Arrow's own types: a UUID as text, and offsets of 32 bits. */
        PLAIN
    }

    /** Closing the stream closes the statement. */
    public QueryStream(Statement statement, String query, int batchRows, Types types) throws SQLException {
        this.statement = statement;
        var connection = (DuckDBConnection) statement.getConnection();
        try (var buffers = new Buffers()) {
            // Offsets of 64 bits, so that the texts of a batch may have more than 2 GB.
            statement.execute("SET arrow_output_version = '1.0'; SET arrow_large_buffer_size = "
                    + (types == Types.LOSSLESS) + "; SET arrow_lossless_conversion = " + (types == Types.LOSSLESS));
            stream = DriverAccess.export(connection, statement.executeQuery(query), batchRows);
            long schema = buffers.zeros(ArrowType.STRUCT_BYTES);
            check(Native.fill(Native.getLong(stream), stream, schema));
            type = ArrowType.take(schema);
        } catch (SQLException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /** A struct of all columns. */
    public ArrowType type() {
        return type;
    }

    /** The next batch, which the caller closes; null after the last one. */
    public @Nullable InputBatch next() throws SQLException {
        if (stream == 0) throw new SQLException("The rows of a query were read after it was closed");
        var batch = new InputBatch();
        int status = Native.fill(
                Native.getLong(stream + GET_NEXT), stream, batch.array().address());
        if (status == 0 && !batch.array().isReleased()) return batch;
        batch.close();
        check(status);
        return null;
    }

    private void check(int status) throws SQLException {
        if (status != 0)
            throw new SQLException(Native.text(Native.get(Native.getLong(stream + GET_LAST_ERROR), stream)));
    }

    @Override
    public void close() throws SQLException {
        if (stream != 0) Native.release(Native.getLong(stream + RELEASE), stream);
        stream = 0;
        statement.close();
    }
}
