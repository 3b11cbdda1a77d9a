package io.mobula.wire.value;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Writes, reads and copies the JDK's common collections, maps and {@code Optional}, element by element. */
@SuppressWarnings({"ReferenceEquality", "JdkObsolete"}) // compares by identity; users have linked lists
final class CollectionForms {
    static final Form ARRAY_LIST = new CollectionForm(Tag.ARRAY_LIST, ArrayList::new);
    static final Form LINKED_HASH_SET = new CollectionForm(Tag.LINKED_HASH_SET, LinkedHashSet::newLinkedHashSet);
    static final Form LINKED_HASH_MAP = new LinkedMapForm();
    static final Form TREE_SET = new TreeSetForm();
    static final Form TREE_MAP = new TreeMapForm();
    static final Form LIST_OF =
            new UnmodifiableForm(Tag.LIST_OF, list -> ((List<?>) list).toArray(), CollectionForms::listOf);
    static final Form ENTRY = new UnmodifiableForm(
            Tag.ENTRY,
            entry -> new Object[] {((Map.Entry<?, ?>) entry).getKey(), ((Map.Entry<?, ?>) entry).getValue()},
            parts -> new SimpleImmutableEntry<>(parts[0], parts[1]));

    private static final Map<Class<?>, Form> EXACT = new HashMap<>();

    private CollectionForms() {}

    static @Nullable Form exact(Class<?> type) {
        return EXACT.get(type);
    }

    static void register() {
        exact(Tag.ARRAY_LIST, ARRAY_LIST, new ArrayList<>());
        exact(Tag.LINKED_LIST, new CollectionForm(Tag.LINKED_LIST, count -> new LinkedList<>()), new LinkedList<>());
        exact(Tag.ARRAY_DEQUE, new CollectionForm(Tag.ARRAY_DEQUE, ArrayDeque::new), new ArrayDeque<>());
        exact(
                Tag.HASH_SET,
                new CollectionForm(Tag.HASH_SET, HashSet::newHashSet),
                new HashSet<>(),
                new KeptOrder.HashedSet());
        exact(Tag.LINKED_HASH_SET, LINKED_HASH_SET, new LinkedHashSet<>());
        exact(Tag.TREE_SET, TREE_SET, new TreeSet<>());
        exact(Tag.HASH_MAP, new MapForm(Tag.HASH_MAP, HashMap::newHashMap), new HashMap<>(), new KeptOrder.HashedMap());
        exact(Tag.LINKED_HASH_MAP, LINKED_HASH_MAP, new LinkedHashMap<>());
        exact(Tag.TREE_MAP, TREE_MAP, new TreeMap<>());
        Forms.register(Tag.ACCESS_ORDERED_MAP, LinkedMapForm.BY_ACCESS);
        exact(
                Tag.CONCURRENT_HASH_MAP,
                new MapForm(Tag.CONCURRENT_HASH_MAP, ConcurrentHashMap::new),
                new ConcurrentHashMap<>());
        exact(Tag.FIXED_LIST, new FixedSizeListForm(), Arrays.asList(1));
        exact(Tag.LIST_OF, LIST_OF, List.of(), List.of(1));
        exact(
                Tag.SET_OF,
                new UnmodifiableForm(Tag.SET_OF, set -> ((Set<?>) set).toArray(), Set::of),
                Set.of(),
                Set.of(1),
                new KeptOrder.FixedSet(new Object[0]));
        exact(
                Tag.MAP_OF,
                new UnmodifiableForm(Tag.MAP_OF, CollectionForms::flat, CollectionForms::mapOf),
                Map.of(),
                Map.of(1, 1),
                new KeptOrder.FixedMap(new Object[0]));
        exact(
                Tag.OPTIONAL,
                new UnmodifiableForm(
                        Tag.OPTIONAL,
                        o -> ((Optional<?>) o).stream().toArray(),
                        p -> p.length == 0 ? Optional.empty() : Optional.of(p[0])),
                Optional.empty());
        exact(Tag.ENTRY, ENTRY, Map.entry(1, 1));
    }

    /** Registers a form for the classes of the samples, because some of these classes are not public. */
    private static void exact(int tag, Form form, Object... samples) {
        Forms.register(tag, form);
        for (Object sample : samples) EXACT.put(sample.getClass(), form);
    }

    /** Creates an unmodifiable list. It may hold nulls, because a list from {@code Stream.toList} may. */
    private static Object listOf(@Nullable Object[] parts) {
        for (Object part : parts) if (part == null) return Arrays.stream(parts).toList();
        return List.of(parts);
    }

    /** Each key of the map, followed by its value. */
    static @Nullable Object[] flat(Object map) {
        List<@Nullable Object> flat = new ArrayList<>();
        ((Map<?, ?>) map).forEach((key, value) -> {
            flat.add(key);
            flat.add(value);
        });
        return flat.toArray();
    }

    private static Object mapOf(@Nullable Object[] parts) {
        Map.Entry<?, ?>[] entries = new Map.Entry<?, ?>[parts.length / 2];
        for (int i = 0; i < entries.length; i++) entries[i] = Map.entry(parts[2 * i], parts[2 * i + 1]);
        return Map.ofEntries(entries);
    }

    /** The text for a map key in the path of an error message, for example {@code ["name"]}. */
    static String key(@Nullable Object key) {
        return switch (key) {
            case String text -> "[\"" + text + "\"]";
            case Number number -> "[" + number + "]";
            case Enum<?> constant -> "[" + constant.name() + "]";
            case null, default -> "[…]";
        };
    }

    static void writeAll(Encoder out, Object container, @Nullable Object[] parts) {
        out.writeSize(container, parts.length);
        int i = 0;
        try {
            for (; i < parts.length; i++) out.write(parts[i]);
        } catch (Unshippable refusal) {
            throw refusal.element(i);
        }
    }

    /** The form of a mutable collection. It is created empty and then filled, so it may contain itself. */
    private static class CollectionForm extends Form {
        private final int tag;
        private final IntFunction<Collection<@Nullable Object>> make;

        CollectionForm(int tag, IntFunction<Collection<@Nullable Object>> make) {
            this.tag = tag;
            this.make = make;
        }

        @Override
        void write(Encoder out, Object value) {
            if (!out.begin(value, tag)) return;
            writeHead(out, value);
            writeAll(out, value, ((Collection<?>) value).toArray());
        }

        void writeHead(Encoder out, Object value) {}

        Collection<@Nullable Object> readHead(Decoder in, int count) {
            return make.apply(count);
        }

        Collection<@Nullable Object> emptyLike(Copier copier, Object value) {
            return value instanceof KeptOrder ? new KeptOrder.HashedSet() : make.apply(((Collection<?>) value).size());
        }

        @Override
        final Object read(Decoder in, int handle) {
            Collection<@Nullable Object> value = readHead(in, 0);
            int count = in.source.count(1);
            if (in.source.wasMarked()) value = new KeptOrder.HashedSet();
            if (value instanceof ArrayList<?> list) list.ensureCapacity(count);
            in.bind(handle, value);
            if (value instanceof Set) in.cycles.fill(value, count, in::read);
            else for (int i = 0; i < count; i++) value.add(in.read());
            return value;
        }

        @Override
        final Object copy(Copier copier, Object value) {
            Collection<@Nullable Object> copy = emptyLike(copier, value);
            copier.bind(value, copy);
            Object[] parts = copier.copyAll(((Collection<?>) value).toArray());
            if (copy instanceof Set)
                copier.cycles.fill(copy, parts.length, Arrays.asList(parts).iterator()::next);
            else Collections.addAll(copy, parts);
            return copy;
        }
    }

    private static final class TreeSetForm extends CollectionForm {
        TreeSetForm() {
            super(Tag.TREE_SET, count -> new TreeSet<>());
        }

        @Override
        void writeHead(Encoder out, Object value) {
            writeComparator(out, ((SortedSet<?>) value).comparator());
        }

        @Override
        Collection<@Nullable Object> readHead(Decoder in, int count) {
            return new TreeSet<>(comparator(in.read()));
        }

        @Override
        Collection<@Nullable Object> emptyLike(Copier copier, Object value) {
            return new TreeSet<>(comparator(copier.copy(((SortedSet<?>) value).comparator())));
        }
    }

    private static void writeComparator(Encoder out, @Nullable Comparator<?> comparator) {
        try {
            out.write(comparator);
        } catch (Unshippable refusal) {
            throw refusal.step(".comparator()");
        }
    }

    @SuppressWarnings("unchecked") // it compared the same elements in the original
    private static @Nullable Comparator<Object> comparator(@Nullable Object value) {
        return (Comparator<Object>) value;
    }

    private static class MapForm extends Form {
        private final int tag;
        private final IntFunction<Map<@Nullable Object, @Nullable Object>> make;

        MapForm(int tag, IntFunction<Map<@Nullable Object, @Nullable Object>> make) {
            this.tag = tag;
            this.make = make;
        }

        void writeHead(Encoder out, Object value) {}

        Map<@Nullable Object, @Nullable Object> readHead(Decoder in, int count) {
            return make.apply(count);
        }

        Map<@Nullable Object, @Nullable Object> emptyLike(Copier copier, Object value) {
            return value instanceof KeptOrder ? new KeptOrder.HashedMap() : make.apply(((Map<?, ?>) value).size());
        }

        /** Copies a concurrent map, so that its size and its entries agree. Returns other maps unchanged. */
        private static Map<?, ?> stableView(Object value) {
            return value instanceof ConcurrentHashMap<?, ?> shared ? new HashMap<>(shared) : (Map<?, ?>) value;
        }

        @Override
        final void write(Encoder out, Object value) {
            if (!out.begin(value, tag)) return;
            writeHead(out, value);
            Map<?, ?> map = stableView(value);
            out.writeSize(value, map.size());
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                Object key = entry.getKey();
                try {
                    out.write(key);
                } catch (Unshippable refusal) {
                    throw refusal.step(".keys");
                }
                try {
                    out.write(entry.getValue());
                } catch (Unshippable refusal) {
                    throw refusal.step(key(key));
                }
            }
        }

        @Override
        final Object read(Decoder in, int handle) {
            Map<@Nullable Object, @Nullable Object> value = readHead(in, 0);
            int count = in.source.count(2);
            if (in.source.wasMarked()) value = new KeptOrder.HashedMap();
            else if (value.getClass() == HashMap.class) value = HashMap.newHashMap(count);
            in.bind(handle, value);
            in.cycles.fill(value, count, in::read);
            return value;
        }

        @Override
        final Object copy(Copier copier, Object value) {
            Map<@Nullable Object, @Nullable Object> copy = emptyLike(copier, value);
            copier.bind(value, copy);
            var parts = new ArrayList<@Nullable Object>();
            for (Map.Entry<?, ?> entry : stableView(value).entrySet()) {
                Object key = entry.getKey();
                try {
                    parts.add(copier.copy(key));
                    parts.add(copier.copy(entry.getValue()));
                } catch (Unshippable refusal) {
                    throw refusal.step(key(key));
                }
            }
            copier.cycles.fill(copy, parts.size() / 2, parts.iterator()::next);
            return copy;
        }
    }

    /** The form of a {@code LinkedHashMap} in either of its orders, and of views of maps. */
    private static final class LinkedMapForm extends Form {
        private static final Form BY_INSERTION = new MapForm(Tag.LINKED_HASH_MAP, LinkedHashMap::newLinkedHashMap);
        static final Form BY_ACCESS = new MapForm(Tag.ACCESS_ORDERED_MAP, _ -> new LinkedHashMap<>(16, 0.75f, true));

        /** The map does not tell its order, and a read would change it. So this tries a clone. */
        @SuppressWarnings("unchecked") // the clone is emptied
        private static Form formOf(Object value) {
            if (!(value instanceof LinkedHashMap<?, ?> map)) return BY_INSERTION;
            var probe = (LinkedHashMap<Boolean, Boolean>) map.clone();
            probe.clear();
            probe.put(false, false);
            probe.put(true, true);
            var _ = probe.get(false);
            return probe.firstEntry().getKey() ? BY_ACCESS : BY_INSERTION;
        }

        @Override
        void write(Encoder out, Object value) {
            formOf(value).write(out, value);
        }

        @Override
        Object read(Decoder in, int handle) {
            return BY_INSERTION.read(in, handle);
        }

        @Override
        Object copy(Copier copier, Object value) {
            return formOf(value).copy(copier, value);
        }
    }

    private static final class TreeMapForm extends MapForm {
        TreeMapForm() {
            super(Tag.TREE_MAP, count -> new TreeMap<>());
        }

        @Override
        void writeHead(Encoder out, Object value) {
            writeComparator(out, ((SortedMap<?, ?>) value).comparator());
        }

        @Override
        Map<@Nullable Object, @Nullable Object> readHead(Decoder in, int count) {
            return new TreeMap<>(comparator(in.read()));
        }

        @Override
        Map<@Nullable Object, @Nullable Object> emptyLike(Copier copier, Object value) {
            return new TreeMap<>(comparator(copier.copy(((SortedMap<?, ?>) value).comparator())));
        }
    }

    /** The form of {@code Arrays.asList}, which has a fixed size but replaceable elements. */
    private static final class FixedSizeListForm extends Form {
        @Override
        void write(Encoder out, Object value) {
            if (out.begin(value, Tag.FIXED_LIST)) writeAll(out, value, ((List<?>) value).toArray());
        }

        @Override
        Object read(Decoder in, int handle) {
            Object[] parts = new Object[in.source.count(1)];
            List<Object> value = Arrays.asList(parts);
            in.bind(handle, value);
            for (int i = 0; i < parts.length; i++) parts[i] = in.read();
            return value;
        }

        @Override
        Object copy(Copier copier, Object value) {
            Object[] parts = ((List<?>) value).toArray();
            List<Object> copy = Arrays.asList(new Object[parts.length]);
            copier.bind(value, copy);
            Object[] copies = copier.copyAll(parts);
            for (int i = 0; i < copies.length; i++) copy.set(i, copies[i]);
            return copy;
        }
    }

    /** The form of an unmodifiable container. It is created after its elements, and copied only if one of them is. */
    private static final class UnmodifiableForm extends Form {
        private final int tag;
        private final Function<Object, @Nullable Object[]> parts;
        private final Function<@Nullable Object[], Object> make;

        UnmodifiableForm(
                int tag, Function<Object, @Nullable Object[]> parts, Function<@Nullable Object[], Object> make) {
            this.tag = tag;
            this.parts = parts;
            this.make = make;
        }

        @Override
        void write(Encoder out, Object value) {
            if (!out.beginWhole(value, tag)) return;
            writeAll(out, value, parts.apply(value));
            out.endWhole();
        }

        @Override
        Object read(Decoder in, int handle) {
            Object[] values = new Object[in.source.count(1)];
            boolean keepsOrder = in.source.wasMarked();
            for (int i = 0; i < values.length; i++) values[i] = in.read();
            return keepsOrder ? inOrder(values) : make.apply(values);
        }

        private Object inOrder(@Nullable Object[] values) {
            return tag == Tag.MAP_OF ? new KeptOrder.FixedMap(values) : new KeptOrder.FixedSet(values);
        }

        @Override
        Object copy(Copier copier, Object value) {
            Object[] before = parts.apply(value);
            Object[] after = copier.copyAll(before);
            if (after == before) return value;
            return value instanceof KeptOrder ? inOrder(after) : make.apply(after);
        }
    }
}
