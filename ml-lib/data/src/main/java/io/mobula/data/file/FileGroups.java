package io.mobula.data.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** Puts small files together, so that each task has enough to do. */
public final class FileGroups {
    /** Opening a file costs about as much as reading this many bytes. */
    private static final long MIN_ITEM_BYTES = 64 << 10;

    private FileGroups() {}

    /** Keeps the order. A batch exceeds the size only if it has a single item. */
    public static <T> List<List<T>> bySize(List<T> items, ToLongFunction<T> bytes, long maxBytes) {
        var batches = new ArrayList<List<T>>();
        long filled = 0;
        for (T item : items) {
            long size = Math.max(MIN_ITEM_BYTES, bytes.applyAsLong(item));
            if (batches.isEmpty() || filled + size > maxBytes) {
                batches.add(new ArrayList<>());
                filled = 0;
            }
            batches.getLast().add(item);
            filled += size;
        }
        return batches;
    }
}
