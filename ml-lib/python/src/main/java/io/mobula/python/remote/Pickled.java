package io.mobula.python.remote;

import java.lang.foreign.MemorySegment;
import java.util.List;

/**
 * A Python value. The factories of detached actors store it.
 *
 * @param held the refs and actor handles in it, which the pickle names by their positions
 * @param bytes in the layout of {@code mobula._worker.pickles}. Read-only, or each reader would get a copy
 */
record Pickled(List<Object> held, MemorySegment bytes) {
    static Pickled withoutRefs(MemorySegment bytes) {
        return new Pickled(List.of(), bytes.asReadOnly());
    }
}
