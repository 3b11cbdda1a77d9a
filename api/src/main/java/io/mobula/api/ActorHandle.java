package io.mobula.api;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A handle of an actor: it calls the actor's methods from any process.
 *
 * {@snippet :
 * ActorHandle<Counter> hits = mobula.actor().name("hits").maxRestarts(3).start(Counter::new);
 * ObjectRef<Long> n = hits.call(c -> c.increment(1));
 * }
 *
 * <p>A body may capture a handle. The actor ends when the last handle in the cluster has been garbage collected, unless
 * the actor is {@linkplain ActorBuilder#detached() detached}.
 *
 * <p>Delivery: each call runs at most once, unless the actor has {@code maxRetries}. The calls of one process start
 * in the order in which they were made, separately for each concurrency group. A broken connection neither loses nor
 * repeats a call. A call that captures a ref waits for its value, and later calls of the same process wait behind it.
 *
 * <p>Failure: {@code TaskFailedException} if the actor's method throws, with that exception as its cause.
 * {@code ActorDiedException} if the actor has ended and is not restarted. {@code ActorUnavailableException} if the
 * actor is being restarted and the call may have run. {@code ActorQueueFullException} at once if the process has
 * {@code maxPendingCalls} unfinished calls.
 *
 * <p>Thread safety: all methods may be called from any thread.
 *
 * @param <A> the type whose methods can be called: the class of the actor or one of its supertypes
 */
public interface ActorHandle<A> {
    /** Calls a method that returns a result. For a method that returns nothing use {@link #run}. */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call);

    /** Calls a method that returns nothing. The ref tells when the call has ended, and whether it failed. */
    @CanIgnoreReturnValue
    ObjectRef<Void> run(ActorAction<? super A> action);

    /**
     * Calls a method without waiting for its end. If the call fails, this process logs the failure. A program that closes
     * its session waits for its sends to the detached actors of a cluster, until none has ended for 30 s.
     */
    void send(ActorAction<? super A> action);

    /**
     * Calls a method that returns a {@code CompletionStage}. The ref gets the value of the stage. The actor continues
     * with its next call before the stage is complete.
     */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> ObjectRef<R> callAsync(
            ActorCall<? super A, ? extends CompletionStage<? extends R>> call);

    /**
     * Calls a method that delivers elements while it runs.
     *
     * <p>The call occupies its place in the concurrency group until it ends, even while it waits for the consumer.
     * {@code withTimeout} and {@code withRetry} apply to the call as a whole.
     *
     * <p>Delivery: after a restart of a {@link Restorable} actor, a repeated stream runs again from the start; its
     * elements are not saved with the actor's state.
     */
    default <T> ObjectStream<T> stream(ActorStream<? super A, T> call) {
        return stream(StreamBuffer.DEFAULT, call);
    }

    /** Like {@link #stream(ActorStream)}, with another limit for the elements that the consumer has not taken yet. */
    <T> ObjectStream<T> stream(StreamBuffer buffer, ActorStream<? super A, T> call);

    /**
     * This handle with a time limit for each call, from the call to its end. A call that takes longer fails with
     * {@code TaskTimedOutException}.
     */
    ActorHandle<A> withTimeout(Duration limit);

    /**
     * This handle for calls in one of the actor's concurrency groups. Throws {@code IllegalArgumentException} if the
     * actor has no group with this name.
     */
    ActorHandle<A> withGroup(String concurrencyGroup);

    /** This handle with retries for calls whose method throws an exception. Later calls may run before a retry. */
    ActorHandle<A> withRetry(Retry policy);

    /**
     * Ends the actor after the calls that this process has made so far. The actor is not restarted. The ref completes
     * when the actor has ended, for whatever reason.
     *
     * <p>If the actor is {@link AutoCloseable}, its {@code close} method is called at its end, unless its process has
     * died.
     */
    @CanIgnoreReturnValue
    ObjectRef<Void> stop();

    /**
     * Ends the actor at once: running calls are interrupted, waiting calls fail with {@code ActorDiedException}. The
     * actor is not restarted.
     */
    void kill();

    /** The name that the actor was started with, if any. */
    Optional<String> name();

    /** The id of the actor, as logs and errors print it. */
    String id();

    /** Explains where the actor is, or what it is waiting for. */
    Explanation explain();
}
