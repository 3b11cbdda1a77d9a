package io.mobula.session.value;

import io.mobula.core.message.Outcome;
import io.mobula.process.Cell;
import io.mobula.session.CellRef;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.ReadableSource;
import io.mobula.session.error.Thrown;
import io.mobula.system.Threads;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The value of a ref within a detached actor's factory or a saved value, before it was read. {@code get()} reads it where it is
 * saved. Any other use of the ref, such as a task that depends on it, first makes the value an object of this process.
 *
 * @param all everything that the factory captured, with the refs within this value
 * @param cell the ref's cell in this process
 */
record DurableRefSource(DurableRef ref, DurableRefReader all, MobulaSession session, Cell cell)
        implements ReadableSource {
    /** The saved value behind a ref if it was not requested yet, and other values may refer to its files; otherwise null. */
    static @Nullable DurableRefSource of(Cell cell) {
        return cell.local() instanceof DurableRefSource value
                        && !value.all.files().isOfOneValue()
                ? value
                : null;
    }

    static CellRef<?> ref(DurableRef ref, DurableRefReader all, MobulaSession session) {
        JobRuntime runtime = session.runtime();
        long number = runtime.process().nextNumber();
        Cell cell = Cell.ofPut(
                runtime.self(), number, "captured object", runtime.root().nextId(number));
        cell.setSource(new DurableRefSource(ref, all, session, cell));
        var handle = new CellRef<>(cell, session);
        runtime.payloads().track(handle);
        return handle;
    }

    @Override
    public @Nullable Object read(MobulaSession reader) {
        return all.read(ref, reader);
    }

    @Override
    public void make() {
        Threads.virtual("mobula-captured-value").start(() -> {
            JobRuntime runtime = session.runtime();
            try {
                runtime.payloads().seal(read(session), cell);
            } catch (RuntimeException | Error failure) {
                var thrown = new Thrown(cell.name(), "this process", 1, failure);
                runtime.process()
                        .complete(
                                cell,
                                new Outcome.Failed(Objects.requireNonNull(
                                        runtime.payloads().thrown(thrown))));
            }
        });
    }
}
