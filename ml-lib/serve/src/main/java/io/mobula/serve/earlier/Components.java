package io.mobula.serve.earlier;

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

    private final Map<String, @Nullable Object> values;

    Components(Map<String, @Nullable Object> stored) {
        values = new HashMap<>(stored);
    }

    Components() {
        values = new HashMap<>();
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

    /**
     * Makes a record. An {@code Optional} that has no value here is empty.
     *
     * @param name the name of the class below {@value #PACKAGE}
     */
    Object make(String name) {
        try {
            Class<?> type = Class.forName(PACKAGE + name);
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
