package io.mobula.session.state;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorHandle;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.TaskContext;
import io.mobula.session.JobRuntime;
import io.mobula.wire.value.Immutability;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects that one object leads to, through fields, arrays and the JDK's containers. Immutable values are left out,
 * and so are the objects of the runtime, which lead to the whole process.
 */
final class ObjectGraph {
    private static final ScopedValue<Boolean> IS_WALKING = ScopedValue.newInstance();

    private static final List<Class<?>> ENDS = List.of(
            Mobula.class,
            ObjectRef.class,
            ActorHandle.class,
            ActorContext.class,
            TaskContext.class,
            JobRuntime.class,
            SavedMap.class,
            Class.class,
            ClassLoader.class,
            Thread.class);

    /**
     * @param fields those that hold objects and can be read
     * @param hasClosedPart whether a superclass hides its fields, as those of the JDK do
     * @param isFixed whether the object itself cannot change, although its parts may
     */
    private record Layout(boolean isLeftOut, List<Field> fields, boolean hasClosedPart, boolean isFixed) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            try {
                return layoutOf(type);
            } catch (LinkageError fieldOfAbsentLibrary) {
                return new Layout(false, List.of(), true, false);
            }
        }
    };

    private final Set<Object> objects = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> unvisited = new ArrayDeque<>();
    private long references;

    private ObjectGraph() {}

    /** Failure: the exception of a collection that another thread changes meanwhile. */
    static ObjectGraph of(Object root) {
        var graph = new ObjectGraph();
        graph.add(root);
        ScopedValue.where(IS_WALKING, true).run(() -> {
            for (Object next; (next = graph.unvisited.poll()) != null; ) forEachPart(next, graph::add);
        });
        return graph;
    }

    /** Whether this thread is making a graph. It may then iterate over a wrapper of a saved map, which must load nothing. */
    static boolean isWalking() {
        return IS_WALKING.isBound();
    }

    @SuppressWarnings("ReferenceEquality") // another map may have equal entries
    static Optional<Field> fieldHolding(Object actor, Object value) {
        return LAYOUTS.get(actor.getClass()).fields.stream()
                .filter(field -> read(field, actor) == value)
                .findFirst();
    }

    /** The objects through which the root can be changed. */
    List<Object> mutableObjects() {
        return objects.stream()
                .filter(object -> !LAYOUTS.get(object.getClass()).isFixed)
                .toList();
    }

    boolean contains(Object object) {
        return objects.contains(object);
    }

    /** The number of references that the walk has followed. */
    long references() {
        return references;
    }

    private void add(@Nullable Object object) {
        references++;
        if (object != null && !LAYOUTS.get(object.getClass()).isLeftOut && objects.add(object)) unvisited.add(object);
    }

    private static void forEachPart(Object object, Consumer<@Nullable Object> action) {
        Layout layout = LAYOUTS.get(object.getClass());
        for (Field field : layout.fields) action.accept(read(field, object));
        if (!layout.hasClosedPart) return;
        switch (object) {
            case Object[] array -> Arrays.asList(array).forEach(action);
            case Collection<?> collection -> collection.forEach(action);
            case Map<?, ?> map ->
                map.forEach((key, value) -> {
                    action.accept(key);
                    action.accept(value);
                });
            case Map.Entry<?, ?> entry -> {
                action.accept(entry.getKey());
                action.accept(entry.getValue());
            }
            case Optional<?> optional -> optional.ifPresent(action);
            case AtomicReference<?> atomic -> action.accept(atomic.get());
            case AtomicReferenceArray<?> array -> {
                for (int i = 0; i < array.length(); i++) action.accept(array.get(i));
            }
            case Reference<?> reference -> action.accept(reference.get());
            case Future<?> future when future.state() == Future.State.SUCCESS -> action.accept(future.resultNow());
            default -> {}
        }
    }

    private static Layout layoutOf(Class<?> type) {
        if (Immutability.ofAllValues(type) || ENDS.stream().anyMatch(end -> end.isAssignableFrom(type)))
            return new Layout(true, List.of(), false, true);
        var fields = new ArrayList<Field>();
        boolean hasClosedPart = type.isArray();
        boolean isFinal = true;
        for (Class<?> level = type; level != null; level = level.getSuperclass()) {
            for (Field field : level.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers())) continue;
                // An abstract class of the JDK holds no elements, and its iterator would run code of the user.
                if (level.getName().startsWith("java.") || !field.trySetAccessible()) {
                    hasClosedPart |= type.getName().startsWith("java.") || !Modifier.isAbstract(level.getModifiers());
                    continue;
                }
                isFinal &= Modifier.isFinal(field.getModifiers());
                if (!field.getType().isPrimitive()) fields.add(field);
            }
        }
        return new Layout(false, fields, hasClosedPart, hasClosedPart ? isFixedContainer(type) : isFinal);
    }

    private static boolean isFixedContainer(Class<?> type) {
        return Stream.of("java.util.ImmutableCollections$", "java.util.Collections$Empty", "java.util.Optional")
                .anyMatch(type.getName()::startsWith);
    }

    private static @Nullable Object read(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
