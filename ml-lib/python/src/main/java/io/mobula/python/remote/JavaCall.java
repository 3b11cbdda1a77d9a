package io.mobula.python.remote;

import io.mobula.api.ActorCall;
import io.mobula.api.spi.NamedBody;
import io.mobula.python.PythonActor;
import io.mobula.python.worker.DataPickles;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The body of a call from Python to an actor that Java has started. A method may return a stage. */
record JavaCall(String method, Inputs inputs) implements ActorCall<Object, CompletionStage<Pickled>>, NamedBody {
    @Override
    public CompletionStage<Pickled> on(Object actor) throws Exception {
        List<?> arguments = DataPickles.read(inputs.call().getFirst().bytes());
        Object result = actor instanceof PythonActor python
                ? python.call(Object.class, method, arguments.toArray())
                : JavaMethod.call(actor, method, arguments);
        return result instanceof CompletionStage<?> stage
                ? stage.thenApply(this::forPython)
                : CompletableFuture.completedFuture(forPython(result));
    }

    private Pickled forPython(@Nullable Object result) {
        return Pickled.withoutRefs(DataPickles.write(result, "the result of " + method));
    }

    @Override
    public String taskName() {
        return method;
    }
}
