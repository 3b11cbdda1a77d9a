package io.mobula.workflow;

import io.mobula.api.ActorCall;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import java.io.Serializable;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A function that captures the results of steps, on its way to an actor. It is taken apart, because the runtime would
 * take a captured {@link Out} for a ref to wait for.
 */
record CallWithResults(BodyCode code, Class<?> functionType, List<@Nullable Object> captured)
        implements ActorCall<Object, @Nullable Object> {

    static CallWithResults of(Serializable function) {
        Body body = Body.of(function);
        for (Out<?> result : UserBody.outs(body)) {
            var _ = result.outcome(); // only a loaded result can travel
        }
        // A record captures itself, and travels as it is.
        List<@Nullable Object> captured = Arrays.stream(body.captured())
                .<@Nullable Object>map(held -> held instanceof Serializable inner
                                && Body.isBody(inner)
                                && !Body.of(inner).isValue()
                        ? of(inner)
                        : held)
                .toList();
        return new CallWithResults(body.code(), Body.functionType(function), captured);
    }

    @Override
    public @Nullable Object on(Object actor) throws Exception {
        try {
            return body().invoke(actor);
        } catch (Exception | Error unchanged) {
            throw unchanged;
        } catch (Throwable other) {
            throw new UndeclaredThrowableException(other);
        }
    }

    private Body body() {
        Object[] values = captured.stream()
                .map(held ->
                        held instanceof CallWithResults inner ? inner.body().as(inner.functionType) : held)
                .toArray();
        return Body.of(code, values, Thread.currentThread().getContextClassLoader());
    }
}
