package io.mobula.session.keys;

import io.mobula.api.Fn;
import io.mobula.api.error.CodeException;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ValueOutline;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.StateStorage;
import io.mobula.wire.value.ItemTypes;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored states of keys with the classes of one version (KEY-15).
 *
 * @param actor the class of the keys' objects
 */
record StoredStates(MobulaSession session, ClassLoader classes, Class<?> actor, Optional<Fn<Object, ?>> migration) {
    private static final int MAX_SAMPLES_PER_SHARD = 32;
    private static final int MAX_SAMPLE_BYTES_PER_SHARD = 1 << 20;

    /** @param isMigrated whether it must be stored again */
    record Read(Object state, boolean isMigrated) {}

    /** The first states of a shard, by their keys. It ends with the state that reaches the limit of bytes. */
    static Map<String, byte[]> sample(EntryStore store) {
        var states = new LinkedHashMap<String, byte[]>();
        Iterator<Entry> entries = store.withPrefix(KeyEntries.state(""))
                .limit(MAX_SAMPLES_PER_SHARD)
                .iterator();
        for (long bytes = 0; bytes < MAX_SAMPLE_BYTES_PER_SHARD && entries.hasNext(); ) {
            Entry entry = entries.next();
            byte[] state = Objects.requireNonNull(entry.value());
            states.put(KeyEntries.idIn(entry.name()), state);
            bytes += state.length;
        }
        return states;
    }

    /** Failure: {@code CodeException} if the state does not fit, and no migration converts it. */
    Read read(SavedValue stored) {
        try {
            return new Read(checked(storage().loadState(stored, session, classes)), false);
        } catch (CodeException changed) {
            if (migration.isEmpty()) throw changed;
            return new Read(migrate(stored, changed), true);
        }
    }

    private Object migrate(SavedValue stored, CodeException changed) {
        ValueOutline plain = storage().exactOutline(stored, Integer.MAX_VALUE);
        if (!plain.isComplete())
            throw new CodeException(
                    changed.code(),
                    "It cannot be migrated, because a part is no plain data: "
                            + firstGap(plain.data()).orElse("") + ". " + changed.detail(),
                    changed);
        try {
            return checked(migration.orElseThrow().apply(Objects.requireNonNull(plain.data())));
        } catch (Exception failure) {
            throw new CodeException(changed.code(), "Its migration has failed: " + failure, failure);
        }
    }

    private static Optional<String> firstGap(@Nullable Object data) {
        return switch (data) {
            case String text
            when text.startsWith(ValueOutline.GAP) ->
                Optional.of(text.substring(ValueOutline.GAP.length()).strip());
            case Map<?, ?> fields -> firstGap(fields.values());
            case Collection<?> items ->
                items.stream().flatMap(item -> firstGap(item).stream()).findFirst();
            case null, default -> Optional.empty();
        };
    }

    private Object checked(@Nullable Object state) {
        ItemTypes.checkSnapshot(actor, Objects.requireNonNull(state, "the state is null"));
        return state;
    }

    private StateStorage storage() {
        return StateStorage.of(session.runtime());
    }
}
