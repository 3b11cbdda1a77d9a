package io.mobula.python.worker;

import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import java.lang.reflect.Type;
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
        return ValueBinder.bind(value, type, "The value from Python");
    }
}
