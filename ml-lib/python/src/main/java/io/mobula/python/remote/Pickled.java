package io.mobula.python.remote;

import io.mobula.python.values.Value;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * A Python value. The factories of detached actors store it.
 *
 * @param held the refs and actor handles in it, which the pickle names by their positions
 * @param bytes in the layout of {@code mobula._values.pickles}. Read-only, or each reader would get a copy
 */
public record Pickled(List<Object> held, MemorySegment bytes) {
    static List<Pickled> of(List<Value> values) {
        var pickles = new ArrayList<Pickled>(values.size());
        for (Value value : values) pickles.add(value.pickle());
        return pickles;
    }

    static Pickled withoutRefs(MemorySegment bytes) {
        return new Pickled(List.of(), bytes.asReadOnly());
    }
}
