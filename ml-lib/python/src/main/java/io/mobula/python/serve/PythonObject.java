package io.mobula.python.serve;

import io.mobula.json.JsonRules;
import io.mobula.python.PythonModel;
import io.mobula.serve.Media;
import io.mobula.serve.ScalingMetric;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/** An object of the user's class in the worker of a replica. */
interface PythonObject extends PythonModel, ScalingMetric {
    JsonRules RULES = JsonRules.ofRoutes();

    /** The result of Python's {@code Replica.bodies}. */
    Map<?, ?> bodies();

    /** The parts of a request that a method takes: {@code REQUEST}, {@code QUERY}, {@code OPTIONAL} if the body may be absent, and {@code BODY} followed by {@code JSON}, {@code BYTES}, {@code MEDIA} or {@code FORM}. */
    default List<String> partsOf(PythonRoute route) {
        return List.of(String.valueOf(bodies().get(route.methodAndPath())).split(" ", -1));
    }

    /**
     * Runs a request. Each result is a {@link Media}, a {@code WebResponse}, or JSON as a {@link RawValue}.
     *
     * @param elements gets the results of a stream, each before the worker computes the next
     */
    List<Object> results(List<byte[]> request, Consumer<Object> elements) throws InterruptedException;

    @Override
    default <T> @Nullable T call(Class<T> result, String method, @Nullable Object... arguments)
            throws InterruptedException {
        return read(
                result,
                results(List.of(ReplicaProcess.head("CALL", method, Arrays.asList(arguments))), _ -> {})
                        .getFirst());
    }

    @SuppressWarnings("unchecked") // a cast would refuse the box of a primitive type
    static <T> @Nullable T read(Class<T> type, Object result) {
        if (!(result instanceof RawValue json)) return type.cast(result);
        return (T) RULES.binder(type).read(json.rawValue().toString());
    }
}
