package io.mobula.controlapi.runs;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Supplier;

/** A cache that drops the value which was used least recently. Thread safety: any thread. */
final class RecentValues<K, V> {
    private final LinkedHashMap<K, V> values = new LinkedHashMap<>(16, 0.75f, true);
    private final int maxValues;

    RecentValues(int maxValues) {
        this.maxValues = maxValues;
    }

    synchronized Optional<V> get(K key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Computes a missing value without a lock, and keeps it. */
    V get(K key, Supplier<V> missing) {
        V value = get(key).orElseGet(missing);
        put(key, value);
        return value;
    }

    synchronized void put(K key, V value) {
        values.put(key, value);
        if (values.size() > maxValues) values.pollFirstEntry();
    }
}
