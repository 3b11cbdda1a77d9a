package io.mobula.data.arrow;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** A batch that DuckDB has made. Its memory is freed when it is closed and no other batch shares its columns. */
public final class InputBatch implements AutoCloseable {
    private final Buffers struct = new Buffers();
    private final ArrowArray array = new ArrowArray(struct.zeros(ArrowArray.STRUCT_BYTES));
    private final AtomicInteger users = new AtomicInteger(1);

    InputBatch() {}

    public ArrowArray array() {
        return array;
    }

    /** Some rows of the first columns, for another batch. They stay valid until its buffers are closed. */
    public List<ArrowArray> share(Buffers buffers, int columns, int from, int count) {
        users.incrementAndGet();
        buffers.onClose(this::close);
        List<ArrowArray> shared = new ArrayList<>();
        for (int i = 0; i < columns; i++) shared.add(array.child(i).slice(buffers, from, count));
        return shared;
    }

    @Override
    public void close() {
        if (users.decrementAndGet() > 0) return;
        array.release();
        struct.close();
    }
}
