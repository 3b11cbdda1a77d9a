package io.mobula.python.remote;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.python.protocol.OpenCall;
import io.mobula.python.values.Value;
import io.mobula.python.worker.PythonWorker;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The result of a call of an async or threaded actor, for which no thread waits. Thread safety: any thread. */
final class AsyncResult extends CompletableFuture<Object> {

    static final CompletableFuture<?> NO_CALLS = CompletableFuture.completedFuture(true);

    private final PythonWorker worker;
    private final MethodCall method;
    private final CompletableFuture<OpenCall> started = new CompletableFuture<>();

    AsyncResult(PythonWorker worker, MethodCall method) {
        this.worker = worker;
        this.method = method;
    }

    void follow(OpenCall call) {
        started.complete(call);
        // The reading thread must not store the result, which may wait for room.
        var _ = call.later().handleAsync(this::endWith, Thread::startVirtualThread);
    }

    /** Starts the call on a thread that first waits for the earlier calls and for its arguments. */
    void followWhenReady(Mobula session, Future<?> earlier, Supplier<OpenCall> start) {
        Thread waiter = Thread.startVirtualThread(() -> {
            try {
                earlier.get();
                List<ObjectRef<?>> refs = method.inputs().refs();
                var _ = session.await(refs, refs.size(), Questions.FOR_EVER);
                follow(start.get());
            } catch (RuntimeException | InterruptedException | ExecutionException ofAnArgument) {
                completeExceptionally(ofAnArgument);
            }
        });
        var _ = whenComplete((_, _) -> {
            if (!started.isDone()) waiter.interrupt();
        });
    }

    private boolean endWith(@Nullable List<Value> values, @Nullable Throwable failure) {
        try {
            return values == null ? completeExceptionally(failure) : complete(method.result(Pickled.of(values)));
        } catch (RuntimeException ofARefInside) {
            return completeExceptionally(ofARefInside);
        }
    }

    @Override
    public boolean cancel(boolean interrupts) {
        worker.loss().ifPresent(this::completeExceptionally);
        var _ = started.thenAccept(OpenCall::stop);
        return super.cancel(interrupts);
    }

    void release() {
        var _ = started.thenAccept(OpenCall::releaseResult);
    }
}
