package io.mobula.python.remote;

import io.mobula.api.ActorCall;
import io.mobula.api.spi.NamedBody;
import io.mobula.python.PythonActor;
import io.mobula.python.values.DataPickle;
import io.mobula.python.values.Value;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The body of a call from Python to an actor that Java has started. A method may return a stage. */
record JavaCall(String method, Inputs inputs) implements ActorCall<Object, CompletionStage<Pickled>>, NamedBody {
    /** The inputs of such a call are the data of its arguments, followed by its blobs. */
    static JavaCall of(String method, Value arguments) {
        var parts = new ArrayList<>(arguments.blobs());
        parts.addFirst(MemorySegment.ofArray(arguments.data().orElseThrow()));
        return new JavaCall(method, new Inputs(parts, null));
    }

    /** They are copies, so an actor may keep them. */
    private List<?> arguments() {
        var blobs = new ArrayList<MemorySegment>();
        for (Object part : (List<?>) inputs.first())
            blobs.add(Value.allocate(((MemorySegment) part).byteSize()).copyFrom((MemorySegment) part));
        byte[] data = blobs.removeFirst().toArray(ValueLayout.JAVA_BYTE);
        return new Value(List.of(), blobs, Optional.of(data)).read().as(List.class);
    }

    @Override
    public CompletionStage<Pickled> on(Object actor) throws Exception {
        List<?> arguments = arguments();
        Object result = actor instanceof PythonActor python
                ? python.call(Object.class, method, arguments.toArray())
                : JavaMethod.call(actor, method, arguments);
        return result instanceof CompletionStage<?> stage
                ? stage.thenApply(this::forPython)
                : CompletableFuture.completedFuture(forPython(result));
    }

    private Pickled forPython(@Nullable Object result) {
        return Pickled.withoutRefs(DataPickle.write(result, "the result of " + method));
    }

    @Override
    public String taskName() {
        return method;
    }
}
