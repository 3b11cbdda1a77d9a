package io.mobula.core.store;

import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Spreads the readers of one large object over its copies, so that the load of the source stays constant (BULK-3). A reader
 * that forwards counts as a copy as soon as it begins, so such readers form a chain (BULK-8).
 *
 * <p>A turn is one request to read. It is assigned one copy, at once or later, and ends once. A copy is assumed to
 * exist until a reader fails to read it.
 *
 * @param <T> identifies a turn
 */
public final class ReadTree<T> {
    /** The most readers that one process serves at a time. The source serves only one once other copies exist. */
    public static final int PLACES = 2;

    /** The longest chain of readers. Each hop delays the bytes by one chunk. */
    public static final int MAX_HOPS = 32;

    /** The most read requests that may wait. The source serves further ones at once. */
    public static final int MAX_WAITING = 1_000;

    /**
     * Tells a reader where to read.
     *
     * @param copy the process to read from; empty for the source
     */
    public record Place<T>(T turn, Optional<ProcessId> copy) {}

    /** @param forwards whether it serves the bytes while they arrive, and can wait for another reader that does */
    public record Reader(ProcessId process, boolean forwards) {}

    private record Reading(ProcessId reader, Optional<ProcessId> copy) {}

    private final Map<T, Reading> reading = new LinkedHashMap<>();
    private final Map<T, Reader> waiting = new LinkedHashMap<>();
    /** Other processes with a copy, oldest first, and the hops of its bytes from a complete one. A complete copy has 0. */
    private final Map<ProcessId, Integer> copies = new LinkedHashMap<>();
    /** The number of current readers at each process, including those whose copy is now considered lost. Never 0. */
    private final Map<Optional<ProcessId>, Integer> readers = new HashMap<>();

    /** Adds a request to read, and returns the turns that can start now. */
    public List<Place<T>> asked(T turn, Reader reader) {
        copies.remove(reader.process); // it would not ask if it had one
        if (waiting.size() >= MAX_WAITING) return List.of(place(turn, reader, Optional.empty()));
        waiting.put(turn, reader);
        return next();
    }

    /** Assigns a reader to the source regardless of load, because its copy was missing or it has waited too long. */
    public Place<T> insisted(T turn, Reader reader) {
        return place(turn, reader, Optional.empty());
    }

    /**
     * Ends a waiting or running read request, and returns the requests that can start now.
     *
     * @param whole whether the reader now has a complete copy; if not, the copy that it read is considered lost
     */
    public List<Place<T>> ended(T turn, boolean whole) {
        waiting.remove(turn);
        Reading was = reading.remove(turn);
        if (was != null) {
            readers.computeIfPresent(was.copy, (_, count) -> count == 1 ? null : count - 1);
            copies.remove(was.reader);
            if (!whole) was.copy.ifPresent(copies::remove);
            else if (was.reader.isNode()) copies.put(was.reader, 0); // nobody dials a driver
        }
        return next();
    }

    /** Stops sending readers to a process that may be dead. */
    public List<Place<T>> lost(ProcessId process) {
        copies.remove(process);
        return next();
    }

    /** Whether no turn reads or waits, so that this tree can be discarded. */
    public boolean isIdle() {
        return reading.isEmpty() && waiting.isEmpty();
    }

    /** Assigns waiting read requests to copies in order, until all copies are busy. */
    private List<Place<T>> next() {
        var placed = new ArrayList<Place<T>>();
        for (var turns = waiting.entrySet().iterator(); turns.hasNext(); ) {
            Map.Entry<T, Reader> first = turns.next();
            Optional<ProcessId> copy = copyFor(first.getValue());
            if (copy.isEmpty() && at(copy) >= (copies.containsValue(0) ? 1 : PLACES)) break;
            placed.add(place(first.getKey(), first.getValue(), copy));
            turns.remove();
        }
        return placed;
    }

    /**
     * Chooses a copy with room for a reader: preferably on the reader's node, then the one with the fewest readers, then
     * with the fewest hops. An idle source is better than a busy or incomplete copy on another node.
     */
    private Optional<ProcessId> copyFor(Reader reader) {
        // A process that still has readers of an earlier try must not wait for one of them.
        int maxHops = reader.forwards && at(Optional.of(reader.process)) == 0 ? MAX_HOPS - 1 : 0;
        Predicate<ProcessId> isNear = copy -> copy.node().equals(reader.process.node());
        return copies.keySet().stream()
                .filter(copy -> !copy.equals(reader.process) && hops(copy) <= maxHops && at(Optional.of(copy)) < PLACES)
                .min(Comparator.comparing((ProcessId copy) -> !isNear.test(copy))
                        .thenComparingInt(copy -> at(Optional.of(copy)))
                        .thenComparingInt(this::hops))
                .filter(copy -> isNear.test(copy)
                        || at(Optional.empty()) > 0
                        || (hops(copy) == 0 && at(Optional.of(copy)) == 0));
    }

    private int hops(ProcessId copy) {
        return copies.getOrDefault(copy, 0);
    }

    private int at(Optional<ProcessId> copy) {
        return readers.getOrDefault(copy, 0);
    }

    private Place<T> place(T turn, Reader reader, Optional<ProcessId> copy) {
        reading.put(turn, new Reading(reader.process, copy));
        if (reader.forwards && reader.process.isNode())
            copies.put(reader.process, 1 + copy.map(this::hops).orElse(0));
        readers.merge(copy, 1, Integer::sum);
        return new Place<>(turn, copy);
    }
}
