package io.mobula.session.keys;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.KeyState;
import io.mobula.api.spi.KeyAdmin.SavedMap;
import io.mobula.api.spi.KeyAdmin.Timer;
import io.mobula.api.spi.Migration;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ValueOutline;
import io.mobula.core.keys.KeyLoad;
import io.mobula.entries.Entry;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.KeyDefinitionProto;
import io.mobula.session.MobulaSession;
import io.mobula.session.state.EntryNames;
import io.mobula.session.state.SavedMapSizes;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Describes a key from its entries, without running code of the user. */
final class KeyInspection {
    private static final ValueOutline.Limits LIMITS = new ValueOutline.Limits(100, 2_000, 10_000);

    private record Part<T>(List<T> first, long count) {}

    private KeyInspection() {}

    static Optional<KeyAdmin.Key> of(KeyShard shard, Definition definition, EntryStore store, String key) {
        KeyState state = shard.turns()
                        .ask(core -> core.load(key, System.nanoTime()))
                        .filter(KeyLoad::isAwake)
                        .isPresent()
                ? KeyState.AWAKE
                : KeyState.ASLEEP;
        MobulaSession session = shard.session();
        return of(
                session.runtime().runStorage(session.project()),
                definition,
                store,
                key,
                state,
                Optional.of(shard.node()));
    }

    /** Empty if the key has no state. */
    static Optional<KeyAdmin.Key> of(
            RunStorage storage,
            Definition definition,
            EntryStore store,
            String key,
            KeyState state,
            Optional<String> node) {
        byte[] snapshot = store.get(KeyEntries.state(key));
        if (snapshot == null) return Optional.empty();
        byte[] parts = KeyEntries.parts(key);
        Part<SavedMap> maps = first(SavedMapSizes.of(store, parts), Comparator.comparing(SavedMap::name));
        Part<Timer> timers = first(
                store.withPrefix(KeyEntries.timer(key, "")).map(entry -> timer(parts, entry)),
                Comparator.comparing(Timer::due).thenComparing(Timer::name));
        return Optional.of(new KeyAdmin.Key(
                key,
                state,
                node,
                outline(storage, definition.fields(), snapshot),
                snapshot.length,
                maps.first,
                maps.count,
                timers.first,
                timers.count));
    }

    static ValueOutline outline(RunStorage storage, KeyDefinitionProto definition, byte[] snapshot) {
        ValueOutline outline = storage.outline(new SavedValue(snapshot, List.of()), LIMITS);
        boolean isPickle = outline.type().equals("byte[]")
                && (definition.hasSavesPickles()
                        ? definition.getSavesPickles()
                        : Migration.get().isPickle(outline, snapshot));
        if (!isPickle) return outline;
        String advice = " only Python can read this state. To see it, call a method of the actor";
        return new ValueOutline("Python pickle", ValueOutline.GAP + advice, false);
    }

    private static Timer timer(byte[] parts, Entry entry) {
        return new Timer(
                EntryNames.text(parts, entry.name()),
                Instant.ofEpochMilli(EntryNames.number(Objects.requireNonNull(entry.value()))));
    }

    private static <T> Part<T> first(Stream<T> all, Comparator<T> order) {
        var first = new TreeSet<T>(order);
        var count = new long[1];
        all.forEach(item -> {
            count[0]++;
            first.add(item);
            if (first.size() > KeyAdmin.MAX_PARTS) first.removeLast();
        });
        return new Part<>(List.copyOf(first), count[0]);
    }
}
