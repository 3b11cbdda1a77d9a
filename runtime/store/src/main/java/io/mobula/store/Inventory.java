package io.mobula.store;

import io.mobula.store.HeldObject.Place;
import io.mobula.store.memory.Block;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Counts and lists the objects in a store, for reports. Call it with the store's lock. */
final class Inventory {
    private Inventory() {}

    static List<StoredObject> sealed(Collection<StoredObject> objects) {
        return select(objects, object -> object.state == StoredObject.State.SEALED);
    }

    static long copyBytes(List<StoredObject> sealed) {
        return sealed.stream()
                .filter(object -> object.kind == CopyKind.COPY)
                .mapToLong(object -> object.block.map(Block::sizeBytes).orElse(0L))
                .sum();
    }

    static StoreReport report(StoreStats stats, StoreState state, int waiting, List<HeldObject> top) {
        List<StoredObject> sealed = sealed(state.objects.values());
        return new StoreReport(
                state.memory.description(),
                stats,
                sum(sealed, object -> object.kind == CopyKind.PRIMARY),
                sum(sealed, object -> object.kind == CopyKind.COPY),
                sum(sealed, object -> object.pins > 0),
                sum(sealed, object -> object.block.isEmpty()),
                waiting,
                state.restored,
                state.lost,
                top);
    }

    private static StoreReport.Sum sum(List<StoredObject> sealed, Predicate<StoredObject> which) {
        return StoreReport.Sum.of(select(sealed, which));
    }

    private static List<StoredObject> select(Collection<StoredObject> objects, Predicate<StoredObject> which) {
        return objects.stream().filter(which).toList();
    }

    /** The largest objects: first those in memory, then those only on disk. */
    static List<HeldObject> largest(StoreState state, int most) {
        long now = System.nanoTime();
        return state.objects.values().stream()
                .sorted(Comparator.comparing((StoredObject object) -> object.block.isEmpty())
                        .thenComparingLong(object -> -object.sizeBytes)
                        .thenComparing(object -> object.key))
                .limit(most)
                .map(object -> held(object, now))
                .toList();
    }

    private static HeldObject held(StoredObject object, long nowNanos) {
        return new HeldObject(
                object.key,
                object.kind,
                place(object),
                object.sizeBytes,
                object.maker,
                Duration.ofNanos(nowNanos - object.sinceNanos),
                object.pins,
                pinnedBy(object));
    }

    private static Place place(StoredObject object) {
        return switch (object.state) {
            case RESERVED -> Place.WRITING;
            case LOST -> Place.LOST;
            case SEALED, FREED ->
                object.file.isEmpty() ? Place.MEMORY : object.block.isEmpty() ? Place.DISK : Place.MEMORY_AND_DISK;
        };
    }

    private static String pinnedBy(StoredObject object) {
        var readers = new ArrayList<String>();
        int spilling = object.spilling ? 1 : 0;
        int loans = object.loans.get();
        int own = object.pins - spilling - loans;
        if (own > 0) readers.add(own == 1 ? "this process" : "this process " + own + " times");
        if (loans > 0) readers.add(loans == 1 ? "another process" : loans + " other processes");
        if (spilling > 0) readers.add("the write to disk");
        return String.join(", ", readers);
    }
}
