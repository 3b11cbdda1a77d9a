package io.mobula.session.state;

import io.mobula.api.spi.KeyHandles;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.SavedValue;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryStore;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import io.mobula.wire.value.ItemTypes;
import java.io.Serializable;
import java.lang.reflect.Field;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link io.mobula.api.ActorContext#savedMap}. The values that calls use stay in the heap until those calls have
 * ended and the values are saved, or as long as the actor can reach them. All others are read from the store.
 */
final class SavedMap<V> extends AbstractMap<String, V> implements Serializable {
    private static final long serialVersionUID = 1L;
    static final char MAP = 'M';
    private static final char ENTRY = 'E';
    static final char SIZE = 'S';

    /** A value that was put, read or removed. */
    private static final class Used<V> {
        /** Null after a removal. */
        @Nullable
        V value;

        /** An encoding of the value in the store; null if the store has none. */
        byte @Nullable [] saved;

        /** The object that was decoded from the store, until the next save. */
        @Nullable
        V loaded;

        /** The calls that may still change the value. */
        final List<RunningTask> calls = new ArrayList<>(1);

        /** False if the last save has found that the actor cannot reach the value, and no call has used it since. */
        boolean mayBeInActor;

        void addCall(RunningTask call) {
            if (!calls.contains(call)) calls.add(call);
        }

        void savedAs(byte @Nullable [] bytes) {
            saved = bytes;
            loaded = null;
        }
    }

    private final String name;
    private final transient EntryStore store;
    private final transient byte[] branch;
    private final transient MobulaSession session;
    private final transient StateStorage storage;
    private final transient TreeMap<byte[], Used<V>> used = new TreeMap<>(io.mobula.entries.Entry.ORDER);
    private transient Optional<Field> field = Optional.empty();
    private long size;
    private long savedSize;
    private boolean closed;

    SavedMap(String name, EntryStore store, byte[] owner, MobulaSession session) {
        this.name = name;
        this.store = store;
        this.branch = EntryNames.branch(owner, MAP, name);
        this.session = session;
        this.storage = StateStorage.of(session.runtime());
        byte[] saved = store.get(EntryNames.leaf(branch, SIZE, ""));
        this.size = this.savedSize = saved == null ? 0 : EntryNames.number(saved);
    }

    private byte[] nameOf(String key) {
        if (closed)
            throw new IllegalStateException("The saved map '%s' belongs to an object that its actor no longer uses"
                    .formatted(PrintableText.of(name)));
        return EntryNames.leaf(branch, ENTRY, KeyHandles.checked("The key of a saved map", key));
    }

    @Override
    public synchronized int size() {
        return (int) Math.min(size, Integer.MAX_VALUE);
    }

    @Override
    public synchronized boolean containsKey(@Nullable Object key) {
        if (!(key instanceof String text)) return false;
        byte[] entry = nameOf(text);
        Used<V> known = used.get(entry);
        return known == null ? store.get(entry) != null : known.value != null;
    }

    @Override
    public synchronized @Nullable V get(@Nullable Object key) {
        if (!(key instanceof String text)) return null;
        byte[] entry = nameOf(text);
        Used<V> found = find(entry);
        // Values that cannot change need not stay in the heap, so a call can read more of them than fit there.
        if (found.value != null && !isConstant(found.value)) keep(entry, found);
        return found.value;
    }

    private static boolean isConstant(Object value) {
        return value instanceof String || value instanceof Long || value instanceof Integer || value instanceof Double;
    }

    @Override
    public synchronized @Nullable V put(String key, V value) {
        return set(nameOf(key), Objects.requireNonNull(value, "a value of a saved map cannot be null"));
    }

    @Override
    public synchronized @Nullable V remove(@Nullable Object key) {
        return key instanceof String text ? set(nameOf(text), null) : null;
    }

    // The defaults of the following methods read and write in two steps, between which another thread could write.

    @Override
    public synchronized @Nullable V putIfAbsent(String key, V value) {
        return super.putIfAbsent(key, value);
    }

    @Override
    public synchronized boolean remove(@Nullable Object key, @Nullable Object value) {
        return super.remove(key, value);
    }

    @Override
    public synchronized @Nullable V replace(String key, V value) {
        return super.replace(key, value);
    }

    @Override
    public synchronized boolean replace(String key, V oldValue, V newValue) {
        return super.replace(key, oldValue, newValue);
    }

    @Override
    public synchronized V computeIfAbsent(String key, Function<? super String, ? extends V> function) {
        return super.computeIfAbsent(key, function);
    }

    @Override
    public synchronized @Nullable V computeIfPresent(
            String key, BiFunction<? super String, ? super V, ? extends @Nullable V> function) {
        return super.computeIfPresent(key, function);
    }

    @Override
    public synchronized @Nullable V compute(
            String key, BiFunction<? super String, ? super @Nullable V, ? extends @Nullable V> function) {
        return super.compute(key, function);
    }

    @Override
    public synchronized @Nullable V merge(
            String key, V value, BiFunction<? super V, ? super V, ? extends @Nullable V> function) {
        return super.merge(key, value, function);
    }

    private @Nullable V set(byte[] entry, @Nullable V value) {
        Used<V> found = find(entry);
        V before = found.value;
        size += (value == null ? 0 : 1) - (before == null ? 0 : 1);
        found.value = value;
        keep(entry, found);
        return before;
    }

    private Used<V> find(byte[] entry) {
        Used<V> known = used.get(entry);
        if (known != null) return known;
        var read = new Used<V>();
        byte[] saved = store.get(entry);
        read.saved = saved;
        if (saved != null) read.value = read.loaded = load(saved);
        return read;
    }

    @SuppressWarnings("unchecked") // checked if a field declares the type
    private V load(byte[] saved) {
        Object value = Objects.requireNonNull(storage.loadState(new SavedValue(saved, List.of()), session));
        field.ifPresent(declared -> ItemTypes.checkMapValue(declared, value));
        return (V) value;
    }

    /** Loads the used values again to check them, because the factory may have added items of the new type. */
    synchronized void takeTypeFrom(Object actor) {
        field = ObjectGraph.fieldHolding(actor, this);
        for (Used<V> each : used.values())
            if (each.saved != null) {
                var _ = load(each.saved);
            }
    }

    synchronized void addUsedValues(IdentityHashMap<Object, String> values) {
        for (Used<V> each : used.values())
            if (each.value != null && !isConstant(each.value)) values.put(each.value, name);
    }

    /** Other bytes alone are no change: another version may have stored the value, with fields that a write would drop. */
    @SuppressWarnings("ReferenceEquality") // whether a put has replaced the value
    private boolean hasChanged(Used<V> each, byte[] bytes) {
        if (Arrays.equals(bytes, each.saved)) return false;
        return each.saved == null
                || each.value != each.loaded
                || !Arrays.equals(bytes, storage.encodeState(load(each.saved)));
    }

    private void keep(byte[] entry, Used<V> value) {
        used.put(entry, value);
        value.calls.removeIf(RunningTask::hasEnded);
        RunningTask call = RunningTask.current();
        if (call != null) value.addCall(call);
        value.mayBeInActor = true;
    }

    /** See {@link SavedMaps#addChanges}. */
    synchronized Runnable addChanges(Object actor, HeldValues held, Changes changes) {
        var encoded = new ArrayList<Runnable>();
        used.forEach((entry, each) -> {
            V value = each.value;
            if (each.mayBeInActor && value != null && !isConstant(value))
                held.recentCalls().forEach(each::addCall);
            each.calls.removeIf(RunningTask::hasEnded);
            byte[] bytes = value == null ? null : storage.encodeState(value);
            if (bytes == null && each.saved != null) changes.remove(entry);
            if (bytes != null && hasChanged(each, bytes)) changes.put(entry, bytes);
            boolean isHeld = value != null && bytes != null && held.isHeld(actor, value, bytes.length);
            each.mayBeInActor = isHeld;
            encoded.add(isHeld ? () -> each.savedAs(bytes) : () -> applied(entry, each, value, bytes));
        });
        long newSize = size;
        byte[] sizeName = EntryNames.leaf(branch, SIZE, "");
        if (newSize != savedSize && newSize == 0) changes.remove(sizeName);
        else if (newSize != savedSize) changes.put(sizeName, EntryNames.bytes(newSize));
        return () -> {
            synchronized (this) {
                encoded.forEach(Runnable::run);
                savedSize = newSize;
            }
        };
    }

    @SuppressWarnings("ReferenceEquality") // another thread of the actor may have put a value since
    private void applied(byte[] entry, Used<V> each, @Nullable V value, byte @Nullable [] bytes) {
        each.savedAs(bytes);
        if (each.value == value && each.calls.isEmpty()) used.remove(entry);
    }

    synchronized void close() {
        closed = true;
    }

    /** The first key after this one, or the very first. */
    private synchronized Optional<String> keyAfter(Optional<String> key) {
        byte[] first = nameOf("");
        byte[] from = key.isEmpty() ? first : EntryNames.after(nameOf(key.get()));
        while (true) {
            byte[] stored = store.withPrefix(first, from)
                    .findFirst()
                    .map(io.mobula.entries.Entry::name)
                    .orElse(null);
            Map.Entry<byte[], Used<V>> changed = used.ceilingEntry(from);
            if (changed == null || (stored != null && Arrays.compareUnsigned(stored, changed.getKey()) < 0))
                return Optional.ofNullable(stored).map(entry -> EntryNames.text(branch, entry));
            if (changed.getValue().value != null) return Optional.of(EntryNames.text(branch, changed.getKey()));
            from = EntryNames.after(changed.getKey());
        }
    }

    @Override
    public Set<String> keySet() {
        return new View<>(this, key -> key) {
            private static final long serialVersionUID = 1L;

            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(@Nullable Object key) {
                return SavedMap.this.remove(key) != null;
            }
        };
    }

    @Override
    public Set<Map.Entry<String, V>> entrySet() {
        return new View<>(this, key -> new LiveEntry(key));
    }

    private final class LiveEntry extends SimpleEntry<String, V> {
        private static final long serialVersionUID = 1L;

        LiveEntry(String key) {
            super(key, Objects.requireNonNull(get(key)));
        }

        @Override
        public V setValue(V value) {
            put(getKey(), value);
            return super.setValue(value);
        }

        private Object writeReplace() {
            return new SimpleEntry<>(this);
        }
    }

    @Override
    public void clear() {
        keySet().clear();
    }

    /** A copy travels in place of the map, for example as the result of a call. */
    private Object writeReplace() {
        if (SavedMaps.isEncodingSnapshot())
            throw new IllegalStateException(
                    "The snapshot contains the saved map '%s', which is saved by itself. Leave it out of snapshot()"
                            .formatted(PrintableText.of(name)));
        return new LinkedHashMap<>(this);
    }

    /** A set with an element for each key. Its iterators see the changes that are made meanwhile. */
    private static class View<T> extends AbstractSet<T> implements Serializable {
        private static final long serialVersionUID = 1L;

        private final SavedMap<?> map;
        private final transient Function<String, T> element;

        View(SavedMap<?> map, Function<String, T> element) {
            this.map = map;
            this.element = element;
        }

        @Override
        public int size() {
            return map.size();
        }

        @Override
        public Spliterator<T> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.DISTINCT);
        }

        Object writeReplace() {
            return new LinkedHashSet<>(this);
        }

        @Override
        public Iterator<T> iterator() {
            return new Iterator<>() {
                private Optional<String> last = Optional.empty();
                private Optional<String> next = Optional.empty();

                @Override
                public boolean hasNext() {
                    if (ObjectGraph.isWalking()) return false;
                    if (next.isEmpty() || !map.containsKey(next.get())) next = map.keyAfter(last);
                    return next.isPresent();
                }

                @Override
                public T next() {
                    if (!hasNext()) throw new NoSuchElementException();
                    last = next;
                    next = Optional.empty();
                    return element.apply(last.orElseThrow());
                }

                @Override
                public void remove() {
                    map.remove(last.orElseThrow(IllegalStateException::new));
                }
            };
        }
    }
}
