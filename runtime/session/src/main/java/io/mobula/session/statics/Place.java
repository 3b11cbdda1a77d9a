package io.mobula.session.statics;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A static field, or a field of an object that final fields lead to from there.
 *
 * @param path the class and the names of the fields: {@code com.acme.Main/OPTIONS/epochs}
 * @param owner null for a static field
 */
record Place(String path, @Nullable Object owner, Field field) {
    private static final Pattern READ_ONLY = Pattern.compile(
            "java\\.util\\.(ImmutableCollections|Collections\\$(Unmodifiable|Empty|Singleton|Copies)).*");

    /** Empty if the field is missing or closed. Initialises the class if the path leads into an object. */
    static Optional<Place> of(String path, ClassLoader loader) {
        String[] names = path.split("/", -1);
        try {
            Field field = Class.forName(names[0], false, loader).getDeclaredField(names[1]);
            Optional<Place> place = field.trySetAccessible()
                    ? Optional.of(new Place(names[0] + "/" + names[1], null, field))
                    : Optional.empty();
            for (int i = 2; i < names.length; i++) {
                String name = names[i];
                place = place.flatMap(outer -> outer.parts().stream()
                        .filter(part -> part.field.getName().equals(name))
                        .findFirst());
            }
            return place;
        } catch (ReflectiveOperationException missing) {
            return Optional.empty();
        }
    }

    /** The name for messages: {@code Main.OPTIONS.epochs}. */
    String title() {
        return path.substring(path.lastIndexOf('.') + 1).replace('/', '.');
    }

    boolean isFinal() {
        return Modifier.isFinal(field.getModifiers());
    }

    @Nullable
    Object get() {
        try {
            return field.get(owner);
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException(closed); // trySetAccessible has succeeded
        }
    }

    /** The accessible fields of the object in this place. */
    List<Place> parts() {
        Object object = get();
        var parts = new ArrayList<Place>();
        if (object == null) return parts;
        for (Class<?> type = object.getClass(); type != null && !isOfJdk(type); type = type.getSuperclass())
            for (Field part : type.getDeclaredFields())
                if (!Modifier.isStatic(part.getModifiers())
                        && !Modifier.isTransient(part.getModifiers())
                        && part.trySetAccessible()) parts.add(new Place(path + "/" + part.getName(), object, part));
        return parts;
    }

    static boolean isOfJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    /** Whether {@link #set} can give this object other contents. */
    static boolean isContainer(Object object) {
        return switch (object) {
            case Map<?, ?> _, Collection<?> _ ->
                isOfJdk(object.getClass())
                        && !READ_ONLY.matcher(object.getClass().getName()).matches();
            case AtomicInteger _, AtomicLong _, AtomicBoolean _, AtomicReference<?> _, StringBuilder _ -> true;
            default -> object.getClass().isArray();
        };
    }

    /** Assigns the value. The container in a final field gets the value's contents instead. */
    void set(@Nullable Object value) {
        if (isFinal()) {
            fill(get(), value);
            return;
        }
        try {
            field.set(owner, value);
        } catch (IllegalAccessException closed) {
            throw new IllegalStateException(closed); // trySetAccessible has succeeded
        }
    }

    /** Bodies may be reading the container, so entries that stay are not removed, unless their order counts. */
    @SuppressWarnings("unchecked") // both are the same field's containers
    private static void fill(@Nullable Object target, @Nullable Object source) {
        if (target == null || source == null) throw new UnsupportedOperationException("it is null in one process");
        switch (target) {
            case Map<?, ?> map -> {
                var wanted = (Map<?, ?>) source;
                if (map instanceof LinkedHashMap && !startsWith(wanted.keySet(), map.keySet())) map.clear();
                else map.keySet().retainAll(wanted.keySet());
                ((Map<Object, Object>) map).putAll(wanted);
            }
            case List<?> list
            when list.size() == ((Collection<?>) source).size() -> {
                var wanted = ((Collection<?>) source).iterator();
                ((List<Object>) list).replaceAll(_ -> wanted.next());
            }
            case Collection<?> items -> {
                var wanted = (Collection<?>) source;
                if (!startsWith(wanted, items)) items.clear();
                ((Collection<Object>) items)
                        .addAll(wanted.stream().skip(items.size()).toList());
            }
            case AtomicInteger number -> number.set(((AtomicInteger) source).get());
            case AtomicLong number -> number.set(((AtomicLong) source).get());
            case AtomicBoolean flag -> flag.set(((AtomicBoolean) source).get());
            case AtomicReference<?> cell -> ((AtomicReference<Object>) cell).set(((AtomicReference<?>) source).get());
            case StringBuilder text -> text.replace(0, text.length(), source.toString());
            default -> {
                if (Array.getLength(target) != Array.getLength(source))
                    throw new UnsupportedOperationException("its array has another length there");
                System.arraycopy(source, 0, target, 0, Array.getLength(source));
            }
        }
    }

    private static boolean startsWith(Collection<?> whole, Collection<?> start) {
        return whole.stream().limit(start.size()).toList().equals(new ArrayList<>(start));
    }
}
