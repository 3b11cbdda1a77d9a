package io.mobula.session.state;

import io.mobula.api.spi.KeyHandles;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryStore;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The saved maps of one actor or key. Thread safety: any thread. */
public final class SavedMaps {
    private static final ScopedValue<Boolean> ENCODING_SNAPSHOT = ScopedValue.newInstance();

    private final EntryStore store;
    private final byte[] owner;
    private final MobulaSession session;
    private final Map<String, SavedMap<?>> maps = new HashMap<>(2);
    private final HeldValues held = new HeldValues();

    /**
     * @param owner begins the names of all entries of these maps
     * @param session a session of the actor's job
     */
    public SavedMaps(EntryStore store, byte[] owner, MobulaSession session) {
        this.store = store;
        this.owner = owner;
        this.session = session;
    }

    @SuppressWarnings("unchecked") // the caller knows the type of its values
    public synchronized <V> Map<String, V> named(String name) {
        return (Map<String, V>) maps.computeIfAbsent(
                KeyHandles.checked("The name of a saved map", name), _ -> new SavedMap<>(name, store, owner, session));
    }

    /**
     * Call it when the factory has made the actor. The actor's fields declare the types of the maps' values.
     *
     * <p>Failure: {@code CodeException} if the factory has read a value of another type.
     */
    public synchronized void takeTypesFrom(Object actor) {
        maps.values().forEach(map -> map.takeTypeFrom(actor));
    }

    /**
     * Adds the changes since the last call, which the caller must apply to the store before it runs the result (MAP-1).
     *
     * <p>Failure: {@code ValueException} if a value cannot be saved. The maps then still have their changes.
     */
    public synchronized Runnable addChanges(Object actor, Changes changes) {
        try {
            var applied = maps.values().stream()
                    .map(map -> map.addChanges(actor, held, changes))
                    .toList();
            return () -> applied.forEach(Runnable::run);
        } finally {
            held.endSave();
        }
    }

    /** Call it when a call begins or resumes, if a save may happen while that call waits. */
    public synchronized void callRuns(RunningTask call) {
        held.callRuns(call);
    }

    /** The values that belong to the maps now, by identity, each with the name of its map. */
    public synchronized IdentityHashMap<Object, String> usedValues() {
        var values = new IdentityHashMap<Object, String>(4);
        maps.values().forEach(map -> map.addUsedValues(values));
        return values;
    }

    /** Runs the encoding of a snapshot. It fails at a saved map, of which {@code restore} would get only a copy. */
    public static <T> T encodeSnapshot(Supplier<T> encoding) {
        return ScopedValue.where(ENCODING_SNAPSHOT, true).call(encoding::get);
    }

    static boolean isEncodingSnapshot() {
        return ENCODING_SNAPSHOT.isBound();
    }

    /** Makes the maps refuse all use, because their changes would no longer be saved. */
    public synchronized void close() {
        maps.values().forEach(SavedMap::close);
    }
}
