package io.mobula.python.remote;

import io.mobula.api.ActorCall;
import io.mobula.api.ActorHandle;
import io.mobula.api.ActorStream;
import io.mobula.api.Emitter;
import io.mobula.api.spi.NamedBody;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;

/**
 * Orders the calls of one Python process apart from those of the other processes of its JVM.
 *
 * <p>The runtime keeps one order for a whole JVM, so a call that waits for its argument would hold up the task that needs the
 * actor to compute this argument. Such a call waits aside, at the actor, and so do the later calls of its process.
 *
 * <p>Thread safety: any thread.
 */
final class CallOrder {
    private final String caller = UUID.randomUUID().toString();

    /** The ids of the actors at which a call has waited. */
    private final Set<String> actors = ConcurrentHashMap.newKeySet();

    /** Empty as long as the runtime's own order will do. */
    Optional<String> callerAt(ActorHandle<?> actor, List<?> dependencies) {
        for (Object ref : dependencies) if (!Orders.hasEnded(ref)) actors.add(actor.id());
        return !actors.isEmpty() && actors.contains(actor.id()) ? Optional.of(caller) : Optional.empty();
    }

    /** @param call in a list, so that its refs are no dependencies */
    record Aside(String caller, List<MethodCall> call)
            implements ActorCall<RemoteActor, CompletionStage<Object>>, NamedBody {
        @Override
        public CompletionStage<Object> on(RemoteActor actor) throws InterruptedException {
            return actor.runInOrder(caller, call.getFirst());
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

    /** A generator needs the actor's thread, so it cannot wait aside. */
    record Streamed(String caller, MethodCall call) implements ActorStream<RemoteActor, Pickled>, NamedBody {
        @Override
        public void on(RemoteActor actor, Emitter<? super Pickled> out)
                throws InterruptedException, ExecutionException {
            actor.earlierCalls(caller).get();
            var _ = actor.run(call, Optional.of(out));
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
}
