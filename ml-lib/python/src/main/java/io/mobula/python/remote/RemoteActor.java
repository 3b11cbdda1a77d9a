package io.mobula.python.remote;

import io.mobula.api.ActorContext;
import io.mobula.api.ActorFactory;
import io.mobula.api.Emitter;
import io.mobula.api.spi.Providers;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The object of an actor of a Python program. Its worker has the instance. Thread safety: any thread. */
final class RemoteActor implements AutoCloseable {
    /** The concurrency group of the calls that must not wait behind the methods, nor hold them up. */
    static final String SIDE_GROUP = "side";

    static final int MAX_SIDE_CALLS = 1_000;

    private final Worker worker;
    private final String description;
    private final Consumer<String> loss = Providers.get().actorLoss();

    private RemoteActor(Worker worker, String description) {
        this.worker = worker;
        this.description = description;
        worker.whenLost(loss);
    }

    /** @param description the methods and their options, for a program that finds the actor by its name */
    record Factory(Program program, Code code, String description, Inputs inputs) implements ActorFactory<RemoteActor> {
        @Override
        public RemoteActor create() throws IOException, InterruptedException {
            List<Pickled> values = inputs.call();
            var worker = Worker.start(Peer.Scope.ofThisThread(program, Optional.of(ActorContext.current())));
            try {
                var _ = worker.run(Worker.Target.constructor(code), 0, values).await(OpenCall.NO_STREAM);
                return new RemoteActor(worker, description);
            } catch (InterruptedException | RuntimeException | Error failure) {
                worker.close();
                throw failure;
            }
        }
    }

    String description() {
        return description;
    }

    List<Pickled> call(MethodCall method, Emitter<? super Pickled> stream) throws InterruptedException {
        OpenCall call = worker.run(
                Worker.Target.method(method.method()),
                method.results(),
                method.inputs().call());
        try {
            return call.await(stream);
        } finally {
            call.stop();
        }
    }

    CompletionStage<Object> start(MethodCall method) {
        OpenCall call = worker.run(
                Worker.Target.method(method.method()),
                method.results(),
                method.inputs().call());
        CompletableFuture<Object> result = call.later().thenApplyAsync(method::result, Thread::startVirtualThread);
        var _ = result.whenComplete((_, _) -> call.stop());
        return result;
    }

    /** Ends this life, as the death of its process would. */
    void crash() {
        loss.accept("it was killed with no_restart=False");
        worker.kill();
    }

    @Override
    public void close() {
        worker.close();
    }
}
