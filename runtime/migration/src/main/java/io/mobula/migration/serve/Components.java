package io.mobula.migration.serve;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The components of a record by their names, on their way from a stored form to today's record. Used by one thread. */
final class Components {
    static final String PACKAGE = "io.mobula.serve.";

    private final ClassLoader loader;
    private final Map<String, @Nullable Object> values;

    Components(ClassLoader loader, Map<String, @Nullable Object> stored) {
        this.loader = loader;
        values = new HashMap<>(stored);
    }

    /** No components yet, for a further record. */
    Components empty() {
        return new Components(loader, Map.of());
    }

    /** @param name the name of the class below {@value #PACKAGE} */
    Class<?> type(String name) {
        try {
            return Class.forName(PACKAGE + name, false, loader);
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException("A stored " + name + " cannot be read", missing);
        }
    }

    Object constant(String type, String name) {
        return Stream.of(type(type).getEnumConstants())
                .filter(constant -> ((Enum<?>) constant).name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    <T> T get(String name, Class<T> type) {
        return type.cast(Objects.requireNonNull(values.get(name), name));
    }

    Components with(String name, Object value) {
        values.put(name, value);
        return this;
    }

    /** Sets a component that the stored form lacks. */
    Components orElse(String name, Object value) {
        values.putIfAbsent(name, value);
        return this;
    }

    /** Makes a record of this {@link #type}. An {@code Optional} that has no value here is empty. */
    Object make(String name) {
        try {
            Class<?> type = type(name);
            RecordComponent[] parts = type.getRecordComponents();
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Stream.of(parts).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            for (RecordComponent part : parts)
                if (part.getType() == Optional.class) values.putIfAbsent(part.getName(), Optional.empty());
            return constructor.newInstance(Stream.of(parts)
                    .map(part -> get(part.getName(), Object.class))
                    .toArray());
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException("A stored " + name + " cannot be read", failure);
        }
    }

    /** One component of today's record. */
    static Object of(Object record, String name) {
        try {
            Method accessor = record.getClass().getDeclaredMethod(name);
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(record.getClass().getName() + " has no component " + name, failure);
        }
    }
}
