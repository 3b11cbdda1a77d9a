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

/** The object of an actor of a Python program. Its worker has the instance. Thread safety: any thread. */
final class RemoteActor implements AutoCloseable {
    /** The concurrency group of the calls that must not wait behind the methods, nor hold them up. */
    static final String SIDE_GROUP = "side";

    static final int MAX_SIDE_CALLS = 1_000;

    private final Worker worker;
    private final String description;

    private RemoteActor(Worker worker, String description) {
        this.worker = worker;
        this.description = description;
        worker.whenLost(Providers.get().actorLoss());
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
        } catch (InterruptedException interrupt) {
            // A loss interrupts the calls, and only those that end with the loss itself are retried.
            throw worker.loss().orElseThrow(() -> interrupt);
        } finally {
            call.stop();
        }
    }

    CompletionStage<Object> start(MethodCall method) {
        OpenCall call = worker.run(
                Worker.Target.method(method.method()),
                method.results(),
                method.inputs().call());
        var result = new CompletableFuture<Object>() {
            @Override
            public boolean cancel(boolean interrupts) {
                worker.loss().ifPresentOrElse(this::completeExceptionally, call::stop);
                return super.cancel(interrupts);
            }
        };
        var _ = call.later()
                .thenApply(method::result)
                .handleAsync(
                        (value, failure) ->
                                failure == null ? result.complete(value) : result.completeExceptionally(failure),
                        Thread::startVirtualThread);
        return result;
    }

    /** Ends this life, as the death of its process would. */
    void crash() {
        worker.crash("it was killed with no_restart=False");
    }

    @Override
    public void close() {
        worker.close();
    }
}
