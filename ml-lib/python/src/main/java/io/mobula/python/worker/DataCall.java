package io.mobula.python.worker;

import io.mobula.python.PythonValue;
import io.mobula.python.protocol.Message;
import io.mobula.python.values.Received;
import io.mobula.python.values.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A call whose arguments and result are Java's values.
 *
 * @param arguments the last one may be {@link Keywords}
 */
public record DataCall<T>(Class<T> type, String name, List<?> arguments) {

    /** The type of a result that stays in the worker. */
    interface Kept {}

    public LongFunction<Message.Run> message(Optional<Message.Key> key, boolean isConcurrent) {
        List<?> both = !arguments.isEmpty() && arguments.getLast() instanceof Keywords named
                ? List.of(arguments.subList(0, arguments.size() - 1), named.values())
                : List.of(arguments, Map.of());
        List<Value> values = List.of(Value.ofData(both, "the arguments of " + name));
        return call -> new Message.Run(
                call,
                Optional.empty(),
                Optional.of(name),
                key,
                Optional.of(form()),
                isConcurrent,
                1,
                Optional.empty(),
                Optional.empty(),
                values);
    }

    /** Tells Python how to send the result. */
    private String form() {
        if (type == Kept.class) return "keep";
        if (type == Void.class || type == void.class) return "drop";
        if (type == PythonValue.class) return "pickle";
        return type == Object.class || type == Received.class ? "exact" : "data";
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // None is null for every class
    public T result(List<Value> values) {
        return type == void.class ? null : (T) values.getFirst().read().as(type, "The result of " + name);
    }
}
