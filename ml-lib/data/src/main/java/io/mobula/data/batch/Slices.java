package io.mobula.data.batch;

import io.mobula.data.arrow.ArrowArray;
import io.mobula.data.arrow.ArrowType;
import io.mobula.data.arrow.Buffers;
import io.mobula.data.arrow.InputBatch;
import io.mobula.data.arrow.JavaStream;
import io.mobula.data.arrow.QueryStream;
import io.mobula.data.sql.Session;
import io.mobula.data.value.Sizes;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** A cursor over the batches of a query. It cuts a batch of large rows into several slices. The session closes it. */
public final class Slices {
    public static final int BATCH_ROWS = 8192;

    /** A batch ends at about this size, but has at least one row. */
    static final long BATCH_BYTES = 64L << 20;

    private final Session session;
    private final QueryStream stream;
    private final List<String> names;
    private @Nullable InputBatch batch;
    private int from;
    private int count;
    private boolean ended;

    Slices(Session session, String query, int batchRows, QueryStream.Types types) {
        this.session = session;
        try {
            stream = new QueryStream(session.handOver(), query, batchRows, types);
        } catch (SQLException e) {
            throw session.failure(e);
        }
        session.closeFirst(this::close);
        names = stream.type().childNames();
    }

    ArrowType type() {
        return stream.type();
    }

    /** Moves to the next slice, if there is one. */
    boolean next() {
        if (Thread.currentThread().isInterrupted()) throw new CancellationException("The task was interrupted");
        from += count;
        while (batch == null || from == batch.array().length()) {
            closeBatch();
            if (ended) return false;
            try {
                batch = stream.next();
            } catch (SQLException e) {
                throw session.failure(e);
            }
            ended = batch == null;
            from = 0;
        }
        count = batch.array().length() - from;
        while (count > 1 && Sizes.of(type(), batch.array(), from, count) > BATCH_BYTES) count /= 2;
        return true;
    }

    /** Computes a struct array in these buffers from a batch. */
    interface BatchMapper {
        ArrowArray apply(ArrowArray batch, Buffers buffers) throws Exception;
    }

    /** Maps each batch as a whole, whatever its size, and leaves out empty results. */
    JavaStream.Producer mapWhole(BatchMapper mapper) {
        return buffers -> {
            while (next()) {
                ArrowArray whole = Objects.requireNonNull(batch).array();
                count = whole.length();
                ArrowArray result = mapper.apply(whole, buffers);
                if (result.length() > 0) return result;
                buffers.close();
            }
            return null;
        };
    }

    int indexOf(String column) {
        return names.indexOf(column);
    }

    ArrowArray column(int index) {
        return Objects.requireNonNull(batch).array().child(index);
    }

    /** The position of the slice in the columns. */
    int from() {
        return from;
    }

    int count() {
        return count;
    }

    /** Some rows of all columns, counted from the start of the slice. They stay valid until the buffers are closed. */
    List<ArrowArray> share(Buffers buffers, int skipped, int rows) {
        return Objects.requireNonNull(batch).share(buffers, type().children().size(), from + skipped, rows);
    }

    private void closeBatch() {
        if (batch != null) batch.close();
        batch = null;
    }

    private void close() throws SQLException {
        closeBatch();
        stream.close();
    }
}
