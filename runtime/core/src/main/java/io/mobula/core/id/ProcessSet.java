package io.mobula.core.id;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable set of processes that stores ranges of consecutive ids. The set of all dead processes of a cluster needs at most about one range for each living process and each node name, however
 * many have died.
 *
 * <p>Relies on the control log's numbering: no two drivers, and no two executors of any nodes, have the same number.
 *
 * <p>Cost: O(log ranges) for a look-up, O(ranges) for an addition.
 */
public final class ProcessSet {
    public static final ProcessSet EMPTY = new ProcessSet(new long[0]);

    // Snapshots of the control log contain keys, so these values must never change.
    private static final long EXECUTORS = 1L << 62;
    private static final long DRIVERS = EXECUTORS + (1L << 32);

    /** For each range its first key and the key after its last, strictly increasing. */
    private final long[] bounds;

    private ProcessSet(long[] bounds) {
        this.bounds = bounds;
    }

    /**
     * The set with these {@link #bounds()}.
     *
     * @throws IllegalArgumentException if they are not pairs of strictly increasing numbers
     */
    public static ProcessSet ofBounds(List<Long> bounds) {
        long[] all = bounds.stream().mapToLong(Long::longValue).toArray();
        if (all.length % 2 != 0) throw new IllegalArgumentException("a range of processes has no end");
        for (int i = 1; i < all.length; i++)
            if (all[i] <= all[i - 1]) throw new IllegalArgumentException("ranges of processes are not in order");
        return new ProcessSet(all);
    }

    /** The start and the end of each range, in increasing order. */
    public List<Long> bounds() {
        return Arrays.stream(bounds).boxed().toList();
    }

    public int ranges() {
        return bounds.length / 2;
    }

    public boolean isEmpty() {
        return bounds.length == 0;
    }

    public boolean contains(ProcessId process) {
        if (bounds.length == 0) return false;
        int at = Arrays.binarySearch(bounds, key(process));
        return at >= 0 ? at % 2 == 0 : (-at - 1) % 2 == 1;
    }

    public ProcessSet with(ProcessId process) {
        return withAll(List.of(process));
    }

    public ProcessSet withAll(Collection<ProcessId> processes) {
        if (processes.isEmpty()) return this;
        long[] keys = processes.stream().mapToLong(ProcessSet::key).sorted().toArray();
        long[] merged = new long[bounds.length + 2 * keys.length];
        int size = 0;
        int range = 0;
        int key = 0;
        while (range < bounds.length || key < keys.length) {
            boolean old = key == keys.length || (range < bounds.length && bounds[range] <= keys[key]);
            long start = old ? bounds[range++] : keys[key++];
            long end = old ? bounds[range++] : start + 1;
            if (size > 0 && start <= merged[size - 1]) {
                merged[size - 1] = Math.max(merged[size - 1], end);
            } else {
                merged[size++] = start;
                merged[size++] = end;
            }
        }
        return new ProcessSet(Arrays.copyOf(merged, size));
    }

    /** The set without its drivers and executors. */
    public ProcessSet onlyNodes() {
        int end = 0;
        while (end < bounds.length && bounds[end] < EXECUTORS) end += 2;
        return new ProcessSet(Arrays.copyOf(bounds, end));
    }

    private static long key(ProcessId process) {
        if (!process.isNode()) return DRIVERS + process.number();
        if (process.isExecutor()) return EXECUTORS + process.executor();
        return ((long) process.number() << 31) + process.incarnation();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ProcessSet set && Arrays.equals(bounds, set.bounds);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bounds);
    }

    @Override
    public String toString() {
        return ranges() + " ranges of processes";
    }
}
