package io.mobula.python.values;

import io.mobula.python.remote.Pickled;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One pickle, or else data: JSON that names the blobs and the held objects by their positions.
 *
 * @param held refs, handles and other objects of this JVM. An exception stands for one that could not be made
 */
public record Value(List<Object> held, List<MemorySegment> blobs, Optional<byte[]> data) {

    public static Value of(Pickled pickle) {
        return new Value(pickle.held(), List.of(pickle.bytes()), Optional.empty());
    }

    /** @param subject names the value in a message */
    public static Value ofData(@Nullable Object value, String subject) {
        return ValueWriter.write(value, subject);
    }

    public Pickled pickle() {
        return pickle(0, held);
    }

    Pickled pickle(int blob, List<Object> inside) {
        inside.forEach(Held::usable);
        return new Pickled(List.copyOf(inside), blobs.get(blob).asReadOnly());
    }

    public Received read() {
        return new Received(new ValueReader(this).read());
    }

    /** Reads data that is a list. */
    public List<Received> readArguments() {
        var arguments = new ArrayList<Received>();
        for (Object one : (List<?>) Objects.requireNonNull(new ValueReader(this).read()))
            arguments.add(new Received(one));
        return arguments;
    }

    /** Bytes outside the store. Large ones stay outside the heap. */
    public static MemorySegment allocate(long sizeBytes) {
        return sizeBytes < 1 << 20
                ? MemorySegment.ofArray(new byte[(int) sizeBytes])
                : Arena.ofAuto().allocate(sizeBytes, 64);
    }
}
