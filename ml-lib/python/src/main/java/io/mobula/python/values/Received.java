package io.mobula.python.values;

import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import java.lang.reflect.Type;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A value from Python.
 *
 * @param value null, or a Boolean, Long, BigInteger, Double, String, byte[], List, Map or {@link PythonValue}. A value
 *     that was sent as {@code data} may also have BigDecimals and primitive arrays
 */
public record Received(@Nullable Object value) {
    /** Throws a {@link PythonException} if the value does not fit the type. */
    @SuppressWarnings({"unchecked", "NullAway"}) // None is null for every class
    public <T> T as(Class<T> type) {
        return (T) as((Type) type);
    }

    public @Nullable Object as(Type type) {
        return as(type, "The value from Python");
    }

    /** @param subject names the value in a message */
    public @Nullable Object as(Type type, String subject) {
        if (type == Received.class) return this;
        if (type instanceof Class<?> raw && (value == null ? !raw.isPrimitive() : raw.isInstance(value))) return value;
        return ValueBinder.bind(value, type, subject);
    }

    /** For the questions of Mobula's own code: an object of this JVM, a pickle with such objects, or a list of them. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // as in Held
    public <T> T held() {
        return Held.usable(Objects.requireNonNull(value));
    }
}
