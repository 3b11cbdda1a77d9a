package io.mobula.session.keys;

import io.mobula.api.ActorHandle;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.api.error.CodeException;
import io.mobula.api.spi.ChildObject;
import io.mobula.api.spi.KeyHandles;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ShardRequest;
import io.mobula.entries.Changes;
import io.mobula.session.state.EntryNames;
import io.mobula.session.state.SavedMaps;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The object of a key, with the changes to its saved maps and timers that are not saved yet. Used by one turn at a time. */
final class AwakeKey {
    private static final Logger LOG = LazyLogger.of(AwakeKey.class);

    private final String key;
    private final KeyShard shard;
    private final OpenShard open;
    private @Nullable Restorable<?> object;
    private byte @Nullable [] saved;
    private boolean isInCall = true;

    // A million keys may be awake, and most use none of these.
    private @Nullable SavedMaps maps;
    private @Nullable Map<String, OptionalLong> timers;

    AwakeKey(String key, KeyShard shard, OpenShard open) {
        this.key = key;
        this.shard = shard;
        this.open = open;
    }

    /** For an object that is awake. Returns false if the key needs a new one. */
    boolean beginCall() {
        isInCall = !(object instanceof ChildObject child) || child.beginCall();
        return isInCall;
    }

    /** Whether the present turn has used the object. */
    boolean isInCall() {
        return isInCall;
    }

    /** Returns false if the key should sleep now. */
    boolean endCall() {
        boolean stays = !isInCall || !(object instanceof ChildObject child) || child.endCall();
        isInCall = false;
        return stays;
    }

    /** Runs the factory and restores the state. After a failure, call {@link #close}. */
    @SuppressWarnings("unchecked") // the state was written by the same class
    void wake() throws Exception {
        Object made = shard.host().factory().apply(key);
        if (!(made instanceof Restorable<?> restorable))
            throw new IllegalStateException("The factory returned " + made + " for " + shard.describe(key));
        object = restorable;
        if (maps != null) maps.takeTypesFrom(restorable);
        byte[] state = open.store().get(KeyEntries.state(key));
        saved = state;
        if (state == null) return;
        StoredStates.Read read = load(state);
        ((Restorable<Object>) restorable).restore(read.state());
        if (read.isMigrated()) return;
        // Other bytes alone are no change: another version may have stored the state, with fields that a write would
        // drop. The state is loaded again, because restore may have changed the first copy.
        Object snapshot = snapshot();
        byte[] restored = encode(snapshot);
        if (!Arrays.equals(restored, state)
                && digest(snapshot).equals(digest(load(state).state()))) saved = restored;
    }

    private Object snapshot() {
        return Objects.requireNonNull(object().snapshot(), "snapshot() returned null");
    }

    private byte[] encode(Object snapshot) {
        return maps == null
                ? shard.storage().encodeState(snapshot)
                : SavedMaps.encodeSnapshot(() -> shard.storage().encodeState(snapshot, maps().usedValues()));
    }

    private String digest(Object state) {
        ClassLoader classes = object().getClass().getClassLoader();
        return shard.storage()
                .digest(state, classes, part -> part instanceof ActorHandle<?> actor ? actor.id() : part)
                .sha256();
    }

    private StoredStates.Read load(byte[] state) {
        ClassLoader classes = shard.storage().actorClasses(shard.session());
        try {
            return new StoredStates(
                            shard.session(),
                            classes,
                            object().getClass(),
                            shard.host().migration())
                    .read(new SavedValue(state, List.of()));
        } catch (CodeException changed) {
            throw new CodeException(
                    changed.code(),
                    "This version cannot read the saved state of %s. The state is kept: define the earlier version again, or convert the state with KeyOptions.migrateState. %s"
                            .formatted(shard.describe(key), changed.detail()),
                    changed);
        }
    }

    Restorable<?> object() {
        return Objects.requireNonNull(object);
    }

    synchronized SavedMaps maps() {
        if (maps == null) maps = new SavedMaps(open.store(), KeyEntries.parts(key), shard.session());
        return maps;
    }

    /** @param dueMillis empty removes the timer */
    synchronized void setTimer(String name, OptionalLong dueMillis) {
        if (timers == null) timers = new HashMap<>(2);
        timers.put(KeyHandles.checked("The name of a timer", name), dueMillis);
    }

    /**
     * Adds the changes since the last call of this method. The caller must apply them to the store, and then run the
     * result. After a failure, call {@link #close}.
     */
    synchronized Runnable addChanges(Changes changes) {
        byte[] state = encode(snapshot());
        if (!Arrays.equals(state, saved)) {
            changes.put(KeyEntries.state(key), state);
            saved = state;
        }
        Runnable mapsApplied = maps == null ? () -> {} : maps.addChanges(object(), changes);
        if (timers == null) return mapsApplied;
        var set = new ArrayList<ShardRequest.Fire>();
        timers.forEach((name, due) -> addTimer(name, due, changes).ifPresent(set::add));
        timers = null;
        return () -> {
            mapsApplied.run();
            set.forEach(open.timers::added);
        };
    }

    /** Whether there are changes that are not saved. If so, they are lost: call {@link #close}. */
    boolean hasChanged() {
        var changes = new Changes();
        try {
            Runnable applied = addChanges(changes);
            if (changes.isEmpty()) applied.run();
            return !changes.isEmpty();
        } catch (RuntimeException halfChanged) {
            return true;
        }
    }

    private Optional<ShardRequest.Fire> addTimer(String name, OptionalLong dueMillis, Changes changes) {
        KeyEntries.findTimer(open.store(), key, name).ifPresent(old -> changes.remove(KeyEntries.due(old)));
        if (dueMillis.isEmpty()) {
            changes.remove(KeyEntries.timer(key, name));
            return Optional.empty();
        }
        if (!(object instanceof TimerListener))
            throw new IllegalStateException("%s has set a timer, but does not implement TimerListener"
                    .formatted(object().getClass().getName()));
        var timer = new ShardRequest.Fire(key, name, dueMillis.getAsLong());
        changes.put(KeyEntries.timer(key, name), EntryNames.bytes(timer.dueMillis()));
        changes.put(KeyEntries.due(timer), new byte[0]);
        return Optional.of(timer);
    }

    /** Whether {@link #close} runs code of the user. */
    boolean isCloseable() {
        return object instanceof AutoCloseable;
    }

    void close() {
        synchronized (this) {
            if (maps != null) maps.close();
        }
        if (!(object instanceof AutoCloseable closeable)) return;
        long timeoutNanos = open.definition.callTimeoutNanos();
        if (timeoutNanos == Long.MAX_VALUE || object instanceof ChildObject) closeHere(closeable);
        else closeWithin(timeoutNanos, closeable);
    }

    /** The key's next call waits for this, so it has the limit of a call. */
    private void closeWithin(long timeoutNanos, AutoCloseable closeable) {
        var closed = new CompletableFuture<Boolean>();
        Thread closing = Threads.virtual("mobula-key-close").start(() -> {
            closeHere(closeable);
            closed.complete(true);
        });
        if (closed.completeOnTimeout(false, timeoutNanos, TimeUnit.NANOSECONDS).join()) return;
        closing.interrupt();
        LOG.warn("The close() of {} has outlived its timeout. The key goes on without it", shard.describe(key));
    }

    private void closeHere(AutoCloseable closeable) {
        try {
            closeable.close();
        } catch (Throwable thrown) {
            LOG.warn("The close() of {} failed", shard.describe(key), thrown);
        }
    }
}
