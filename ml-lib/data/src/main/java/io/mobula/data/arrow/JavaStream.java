package io.mobula.data.arrow;

import java.lang.invoke.MethodHandles;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** Batches that Java makes while a query of DuckDB reads them. Only one query can read them, once. */
public final class JavaStream implements AutoCloseable {
    private static final int RELEASE = 24;
    private static final int PRIVATE_DATA = 32;
    private static final int IO_ERROR = 5;

    private static final Map<Long, JavaStream> OPEN = new ConcurrentHashMap<>();
    private static final AtomicLong IDS = new AtomicLong();

    private static final long GET_SCHEMA = Native.callback(MethodHandles.lookup(), "getSchema", Native.FILL);
    private static final long GET_NEXT = Native.callback(MethodHandles.lookup(), "getNext", Native.FILL);
    private static final long GET_LAST_ERROR = Native.callback(MethodHandles.lookup(), "getLastError", Native.GET);
    private static final long MARK_RELEASED = Native.callback(MethodHandles.lookup(), "markReleased", Native.RELEASE);
    private static final long ERROR_TEXT = new Buffers().text("A Java function of the table has failed");

    private final long id = IDS.incrementAndGet();
    private final Buffers structs = new Buffers();
    private final long schema;
    private final Producer producer;
    private final Consumer<Throwable> onFailure;
    private boolean failed;

    /** Makes the batches. */
    @FunctionalInterface
    public interface Producer {
        /** Returns a struct array with at least one row, in these buffers; null after the last batch. */
        @Nullable
        ArrowArray next(Buffers buffers) throws Exception;
    }

    /** @param onFailure gets the producer's exception; DuckDB learns only that there was one, and fails its query */
    public JavaStream(ArrowType type, Producer producer, Consumer<Throwable> onFailure) {
        this.schema = type.write(structs);
        this.producer = producer;
        this.onFailure = onFailure;
        OPEN.put(id, this);
    }

    /** Makes the batches a temporary view. Close this stream only after the connection. */
    public void register(DuckDBConnection connection, String view) throws SQLException {
        DriverAccess.register(connection, structs.longs(GET_SCHEMA, GET_NEXT, GET_LAST_ERROR, MARK_RELEASED, id), view);
    }

    @Override
    public void close() {
        OPEN.remove(id);
        structs.close();
    }

    private int next(long target) {
        if (failed) return IO_ERROR;
        var buffers = new Buffers();
        try {
            ArrowArray batch = producer.next(buffers);
            if (batch != null) {
                batch.handOver(buffers, target);
                return 0;
            }
            Native.at(target, ArrowArray.STRUCT_BYTES).fill((byte) 0);
        } catch (Throwable e) {
            failed = true;
            onFailure.accept(e);
        }
        buffers.close();
        return failed ? IO_ERROR : 0;
    }

    @SuppressWarnings("UnusedMethod") // called from C
    private static int getNext(long stream, long target) {
        try {
            JavaStream open = OPEN.get(Native.getLong(stream + PRIVATE_DATA));
            return open == null ? IO_ERROR : open.next(target);
        } catch (Throwable e) {
            return IO_ERROR; // an exception that reaches C ends the JVM
        }
    }

    @SuppressWarnings("UnusedMethod") // called from C
    private static int getSchema(long stream, long target) {
        JavaStream open = OPEN.get(Native.getLong(stream + PRIVATE_DATA));
        if (open == null) return IO_ERROR;
        Native.at(target, ArrowType.STRUCT_BYTES).copyFrom(Native.at(open.schema, ArrowType.STRUCT_BYTES));
        return 0;
    }

    @SuppressWarnings({"UnusedMethod", "UnusedVariable"}) // called from C
    private static long getLastError(long stream) {
        return ERROR_TEXT;
    }

    @SuppressWarnings("UnusedMethod") // called from C
    private static void markReleased(long stream) {
        Native.setLong(stream + RELEASE, 0);
    }
}
