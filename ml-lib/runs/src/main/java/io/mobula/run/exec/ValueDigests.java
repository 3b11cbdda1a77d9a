package io.mobula.run.exec;

import io.mobula.api.ObjectRef;
import io.mobula.api.error.CodeException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.ValueDigest;
import io.mobula.run.cache.ArgumentDigests;
import io.mobula.run.log.ContentDigests;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the short digests by which a replay recognises the arguments of steps. Refs and actors count as in
 * {@link ContentDigests}. The id of a replay counts as that of the first run, so that copied steps which have read the id
 * keep their results.
 *
 * <p>Thread safety: any thread.
 */
final class ValueDigests {
    /** Stands for a value that is nested too deep, and for a ref without a value. No task can get either. */
    private static final Digest UNKNOWN = Digest.of(0);
    /** Smaller values are cheaper to digest again than to remember. */
    private static final int MIN_REMEMBERED_BYTES = 256;

    /** The keys are saved values and refs. */
    private final Map<Object, Digest> remembered = Collections.synchronizedMap(new WeakHashMap<>(2));

    /** The ids of a replay and of the runs that it was copied from, beginning with the first. Empty for other runs. */
    private final List<String> replayIds;

    ValueDigests(String run, List<RunCommand.CopiedFrom> origins) {
        replayIds = origins.isEmpty()
                ? List.of()
                : Stream.concat(origins.stream().map(RunCommand.CopiedFrom::run), Stream.of(run))
                        .toList();
    }

    /** Waits for the refs in the value. */
    Digest of(@Nullable Object value, Values values) {
        var sets = new HashMap<Long, Integer>(0);
        try {
            ValueDigest digest = values.digest(value, part -> note(part, values, sets));
            return new Digest(shorten(digest.sha256()), sets, digest.classes());
        } catch (ValueException tooDeep) {
            return UNKNOWN;
        }
    }

    /** Adds the part to the sets if it is one, and returns the object that counts in its place. */
    private Object note(Object part, Values values, Map<Long, Integer> sets) {
        Set<?> keys = keysInChanceOrder(part);
        if (keys.size() > 1) {
            ValueDigest order = values.digest(keys.toArray(), inner -> replace(inner, values, sets));
            sets.put(shorten(order.sha256()), keys.size());
        }
        return replace(part, values, sets);
    }

    private Object replace(Object part, Values values, Map<Long, Integer> sets) {
        return ContentDigests.standIn(
                part,
                ref -> {
                    Digest inside = remember(ref, () -> ofRef(ref, values));
                    sets.putAll(inside.sets());
                    return inside.contents();
                },
                other -> other instanceof String text && replayIds.contains(text) ? replayIds.getFirst() : other);
    }

    /** The keys of a set or a map that may have another order in another JVM; empty for other objects. */
    private static Set<?> keysInChanceOrder(Object part) {
        Set<?> keys = switch (part) {
            case SequencedSet<?> _, SequencedMap<?, ?> _ -> Set.of();
            case Set<?> set -> set;
            case Map<?, ?> map -> map.keySet();
            default -> Set.of();
        };
        if (keys.isEmpty() || !(part instanceof HashSet || part instanceof HashMap)) return keys;
        Object first = keys.iterator().next();
        return first instanceof String || first instanceof Number ? Set.of() : keys;
    }

    /** A large value is not loaded, and counts by its files. The task that captures the ref needs those files too. */
    private Digest ofRef(ObjectRef<?> ref, Values values) {
        try {
            var saved = new Value(values.storage().save(ref, "a ref that a step gets"), false);
            return saved.sizeBytes() > ArgumentDigests.MAX_LOADED_BYTES ? ofBytes(saved) : of(ref.get(), values);
        } catch (ObjectStoreFullException full) {
            return of(ref.get(), values);
        } catch (MobulaException | LinkageError noValue) {
            return UNKNOWN;
        }
    }

    Digest of(Value value, boolean isDerived, Values values) {
        if (!value.isList() && value.sizeBytes() < MIN_REMEMBERED_BYTES) return compute(value, isDerived, values);
        if (!value.isList() && !value.saved().files().isEmpty() && !isDerived) return ofBytes(value);
        return remember(value, () -> compute(value, isDerived, values));
    }

    /** Holds no lock while it computes, because that may wait for a ref. */
    private Digest remember(Object key, Supplier<Digest> compute) {
        Digest digest = remembered.get(key);
        if (digest != null) return digest;
        digest = compute.get();
        remembered.put(key, digest);
        return digest;
    }

    /** Equal values may have other bytes in another JVM. But a large result is stored once, and is not loaded for this. */
    private Digest compute(Value value, boolean isDerived, Values values) {
        if (value.isList()) {
            List<Value> items = values.items(value);
            return Digest.of(shorten(new HashInput()
                    .list(
                            items,
                            (out, item) ->
                                    out.number(compute(item, false, values).contents()))
                    .sha256()));
        }
        if (!isDerived && !value.saved().files().isEmpty()) return ofBytes(value);
        try {
            return of(values.load(value), values);
        } catch (CodeException | ValueException | LinkageError onlyForTasks) {
            return ofBytes(value);
        }
    }

    private static Digest ofBytes(Value value) {
        return Digest.of(shorten(new HashInput().value(value).sha256()));
    }

    private static long shorten(String sha256) {
        return HexFormat.fromHexDigitsToLong(sha256, 0, 2 * Long.BYTES);
    }
}
