package io.mobula.session.value;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.SavedValue;
import io.mobula.code.Sha256;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Outcome;
import io.mobula.session.CellRef;
import io.mobula.session.JobRuntime;
import io.mobula.session.error.InterruptedWaits;
import io.mobula.session.stored.MissedCopy;
import io.mobula.session.stored.StoredValues;
import io.mobula.system.Concurrently;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.Layout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Saves the values behind the refs that a detached actor's factory captures, and those behind the refs within them. Small values travel with the factory, large ones become durable values.
 *
 * <p>Blocks until all refs have ended and their values are safe. Throws what a {@code get()} of a failed ref throws.
 */
final class DurableCaptures {
    /** Larger values are saved one after the other, because a store may have no room for several. */
    private static final long MAX_TOGETHER_BYTES = 32L << 20;

    private record Unsaved(long sizeBytes, Supplier<String> hash) {
        /** A value that this process cannot read counts as new. */
        SavedValue.File hashed() {
            try {
                return new SavedValue.File(hash.get(), sizeBytes);
            } catch (ObjectStoreFullException | MissedCopy unreadable) {
                return new SavedValue.File("", sizeBytes);
            }
        }
    }

    private final JobRuntime runtime;
    private final StoredValues store;
    private final Map<RefKey, DurableRef> saved = new LinkedHashMap<>();
    private final Map<Outcome.Stored, DurableValue> savedAhead = new ConcurrentHashMap<>();
    private final Set<DurableValue> durable = new LinkedHashSet<>();

    /** Bytes that small values may still use. */
    private long smallBytesLeft;

    /** Stays 0 if all values were saved before, as for a new replica of a deployment. Those need no room. */
    private long announcedBytes;

    private long checkedBytes;

    DurableCaptures(JobRuntime runtime, StoredValues store, long smallBytes) {
        this.runtime = runtime;
        this.store = store;
        this.smallBytesLeft = smallBytes;
    }

    Collection<DurableRef> refs() {
        return saved.values();
    }

    /** All values that were saved as durable values. Fails unless the project has room for them and for the job's code. */
    List<DurableValue> durable() {
        checkRoom(List.of());
        return List.copyOf(durable);
    }

    /** Saves the factory's captures as a durable value, because they are too large to travel with the factory. */
    DurableValue save(Layout captures, String name) {
        announce(List.of(new Unsaved(
                captures.sizeBytes(), () -> store.hash(runtime.unusedKey(), captures, name + " captures"))));
        return large(store.save(runtime.unusedKey(), captures, name + " captures"))
                .value();
    }

    /**
     * Checks the room for values before they are saved. A check names all earlier ones too, so it waits until their size has grown
     * by a tenth. Values that the project has already need no room, but their hashes are worth computing only after a refusal.
     */
    private void announce(List<Unsaved> values) {
        announcedBytes += values.stream().mapToLong(Unsaved::sizeBytes).sum();
        if (announcedBytes <= checkedBytes + checkedBytes / 10) return;
        try {
            checkRoom(values.stream()
                    .map(value -> new SavedValue.File("", value.sizeBytes))
                    .toList());
        } catch (ObjectStoreFullException refused) {
            checkRoom(values.stream().map(Unsaved::hashed).toList());
        }
        checkedBytes = announcedBytes;
    }

    private Unsaved unsaved(Outcome.Stored stored) {
        return new Unsaved(stored.sizeBytes(), () -> store.hash(stored));
    }

    private void checkRoom(List<SavedValue.File> unsaved) {
        var files = new ArrayList<>(unsaved);
        if (announcedBytes > 0)
            for (DurableValue value : durable) files.add(new SavedValue.File(value.sha256(), value.sizeBytes()));
        runtime.runStorage(runtime.project()).checkRoomForActor(files);
    }

    private DurableRef.Large large(DurableValue value) {
        durable.add(value);
        return new DurableRef.Large(value);
    }

    /** @param refs by their names in the encoded factory or value */
    void saveAll(Map<RefKey, CellRef<?>> refs) {
        var stored = new ArrayList<Outcome.Stored>();
        refs.forEach((key, ref) -> {
            if (saved.containsKey(key) || DurableRefSource.of(ref.cell) != null) return;
            if (ref.reading(outcome -> outcome) instanceof Outcome.Stored value
                    && value.sizeBytes() <= MAX_TOGETHER_BYTES) stored.add(value);
        });
        if (stored.size() > 1) saveTogether(stored);
        refs.forEach(this::save);
    }

    private void save(RefKey key, CellRef<?> ref) {
        if (saved.containsKey(key)) return;
        DurableRefSource known = DurableRefSource.of(ref.cell);
        if (known != null) {
            claim(known.ref(), known.all().refs());
            return;
        }
        DurableRef copy = ref.reading(outcome -> new DurableRef(key, outcome.refsInside(), content(outcome)));
        saved.put(key, copy);
        var port = new RefPorts.UserValue(runtime.root());
        var inside = new LinkedHashMap<RefKey, CellRef<?>>();
        for (RefKey each : copy.inside()) inside.put(each, (CellRef<?>) port.resolve(each));
        saveAll(inside);
    }

    /** Saves these stored values at the same time. A copy that is missing is left to {@link #save(RefKey, CellRef)}, which recovers it. */
    private void saveTogether(List<Outcome.Stored> values) {
        announce(values.stream().distinct().map(this::unsaved).toList());
        try {
            Concurrently.forEach("mobula-save-value", values, value -> {
                try {
                    savedAhead.put(value, store.save(value));
                } catch (MissedCopy recoveredLater) {
                    // The value is saved in its turn.
                }
            });
        } catch (InterruptedException e) {
            throw InterruptedWaits.exception("Saving the values that a detached actor captures");
        }
    }

    /** Claims an already saved value for the new actor. */
    private void claim(DurableRef ref, Map<RefKey, DurableRef> all) {
        if (saved.putIfAbsent(ref.key(), ref) != null) return;
        if (ref.content() instanceof DurableRef.Large(DurableValue value)) {
            store.durable().claim(value);
            durable.add(value);
        }
        for (RefKey inside : ref.inside()) {
            DurableRef known = all.get(inside);
            if (known != null) claim(known, all);
        }
    }

    private DurableRef.Content content(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Inline inline -> {
                var value = (Encoded) inline.value();
                if (value.sizeBytes() > smallBytesLeft) {
                    announce(List.of(new Unsaved(value.sizeBytes(), () -> Sha256.of(value.bytes()))));
                    yield large(store.save(value.bytes()));
                }
                smallBytesLeft -= value.sizeBytes();
                yield new DurableRef.Small(value);
            }
            case Outcome.Stored stored -> {
                DurableValue known = savedAhead.get(stored);
                if (known == null) announce(List.of(unsaved(stored)));
                yield large(known == null ? store.save(stored) : known);
            }
            case Outcome.Failed failed -> throw new IllegalStateException("no value: " + failed);
        };
    }
}
