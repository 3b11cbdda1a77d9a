package io.mobula.python.remote;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorStream;
import io.mobula.api.Emitter;
import io.mobula.api.ObjectRef;
import io.mobula.api.Task;
import io.mobula.api.spi.AddedField;
import io.mobula.api.spi.NamedBody;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The body of a call of a Python actor. Its result is one value, or a list of them. Keys store those that they send.
 *
 * @param group the concurrency group, which Python limits
 * @param label replaces the method's name in lists
 */
record MethodCall(
        String method,
        int results,
        Inputs inputs,
        boolean isUnlisted,
        @AddedField Optional<String> group,
        @AddedField Optional<String> label)
        implements ActorCall<MethodCall.Receiver, Object>, NamedBody {
    MethodCall(String method, int results, Inputs inputs) {
        this(method, results, inputs, false, Optional.empty(), Optional.empty());
    }

    /** An actor or a key. */
    interface Receiver {
        List<Pickled> run(MethodCall method, Optional<Emitter<? super Pickled>> stream) throws InterruptedException;
    }

    @Override
    public Object on(Receiver actor) throws InterruptedException {
        return result(actor.run(this, Optional.empty()));
    }

    Object result(List<Pickled> values) {
        return results == 1 ? values.getFirst() : values;
    }

    @Override
    public String taskName() {
        String name = label.orElse(method);
        return isUnlisted ? name + UNLISTED : name;
    }

    /** For an async or threaded actor. Its calls reach Python in their order, and Python limits how many run. */
    record Started(MethodCall call) implements ActorCall<RemoteActor, CompletionStage<Object>>, NamedBody {
        @Override
        public CompletionStage<Object> on(RemoteActor actor) {
            return actor.start(call);
        }

        @Override
        public String taskName() {
            return call.taskName();
        }

        @Override
        public boolean isUnlisted() {
            return call.isUnlisted();
        }
    }

    /**
     * Like {@link Started}, for a call whose arguments are not ready. Later calls may overtake it, because they may be what
     * the arguments wait for.
     *
     * @param call in a list, so that its refs are no dependencies
     */
    record WhenReady(List<MethodCall> call) implements ActorCall<RemoteActor, CompletionStage<Object>>, NamedBody {
        @Override
        public CompletionStage<Object> on(RemoteActor actor) {
            return actor.startWhenReady(call.getFirst(), AsyncResult.NO_CALLS);
        }

        @Override
        public String taskName() {
            return call.getFirst().taskName();
        }

        @Override
        public boolean isUnlisted() {
            return call.getFirst().isUnlisted();
        }
    }

    record Streamed(MethodCall call) implements ActorStream<Receiver, Pickled>, NamedBody {
        @Override
        public String taskName() {
            return call.taskName();
        }

        @Override
        public boolean isUnlisted() {
            return call.isUnlisted();
        }

        @Override
        public void on(Receiver actor, Emitter<? super Pickled> out) throws InterruptedException {
            var _ = actor.run(call, Optional.of(out));
        }
    }

    /** A call whose result nobody reads. */
    record Sent(MethodCall call) implements ActorAction<Receiver>, NamedBody {
        @Override
        public void on(Receiver actor) throws InterruptedException {
            var _ = call.on(actor);
        }

        @Override
        public String taskName() {
            return call.taskName();
        }

        @Override
        public boolean isUnlisted() {
            return call.isUnlisted();
        }
    }

    /** Gives each result of a call a ref of its own, which only a task can do. */
    record Results(ObjectRef<Object> whole) implements Task<List<?>> {
        @Override
        public List<?> call() {
            return (List<?>) whole.get();
        }
    }
}
