package io.mobula.python;

import io.mobula.workflow.spi.ForeignValue;
import java.lang.foreign.MemorySegment;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A Python object that Java passes on without opening it, such as a model, an array or a table. As an argument of a
 * Python function it becomes that object again.
 *
 * <p>Cost: on a cluster, Python reads the arrays of a large value in the node's store, without a copy. Thread safety:
 * immutable.
 *
 * @param type the name of the Python class, such as {@code numpy.ndarray}
 * @param bytes a pickle with its arrays. Loading a pickle runs code, so take it only from a source that you trust
 */
public record PythonValue(String type, MemorySegment bytes) implements ForeignValue {
    public PythonValue {
        bytes = bytes.asReadOnly();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof PythonValue that && type.equals(that.type) && bytes.mismatch(that.bytes) < 0;
    }

    @Override
    public int hashCode() {
        return type.hashCode() + Long.hashCode(bytes.byteSize());
    }

    /** For example {@code numpy.ndarray (8,192 bytes)}. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s (%,d bytes)", type, bytes.byteSize());
    }
}
