package io.mobula.python.serve;

import io.mobula.json.JsonRules;
import io.mobula.python.PythonModel;
import io.mobula.serve.ScalingMetric;
import io.mobula.serve.replica.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An object of the user's class in the worker of a replica. */
interface PythonObject extends PythonModel, ScalingMetric {
    JsonRules RULES = JsonRules.ofRoutes();

    /** By {@link PythonRoute#methodAndPath}. */
    Map<String, RequestParts> parts();

    /**
     * Calls a method of Python's {@code Replica} that runs the user's code. See {@link Replies#result} for the results.
     *
     * @param target the route, or the name of the user's method
     * @param elements gets the results of a stream, each before the worker computes the next
     */
    List<Object> results(String call, String target, Object input, Consumer<Object> elements)
            throws InterruptedException;

    @Override
    @SuppressWarnings("unchecked") // a cast would refuse the box of a primitive type
    default <T> @Nullable T call(Class<T> type, String method, @Nullable Object... arguments)
            throws InterruptedException {
        Object result = results(".call_with_json", method, Json.write(Arrays.asList(arguments)), _ -> {})
                .getFirst();
        return result instanceof Json.Written(byte[] json)
                ? (T) RULES.binder(type).read(json)
                : type.cast(result);
    }
}
