package io.mobula.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Calls the actor of one key from any process. A body may capture it.
 *
 * <p>Delivery: the calls of a key run one at a time, and those of one thread, task or actor in the order in which they
 * were made. A call is answered when the key's state is saved. If a node dies, its calls are
 * repeated, and each changes the state once. So do its calls to other keys; anything else that it does may happen
 * twice. A call that needs the value of a ref waits for it in its turn.
 *
 * <p>Failure: {@code TaskFailedException} if the method throws, or the key cannot wake or cannot be saved. The call's
 * changes are then undone. The methods throw {@code ActorDiedException} if the actors are not defined.
 *
 * <p>Thread safety: all methods may be called from any thread. The first calls of a process wait for a look-up.
 */
public interface KeyHandle<A> {
    /** Calls a method that returns a result. */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call);

    /** Calls a method that returns nothing. The ref tells when the call has ended, and whether it failed. */
    @CanIgnoreReturnValue
    ObjectRef<Void> run(ActorAction<? super A> action);

    /**
     * Calls a method without waiting for its end.
     *
     * <p>Delivery: a key saves the call with its own state, and sends it then. A program waits for its sends when it closes
     * its session. If the call fails, its changes are undone, and it is repeated with growing pauses. Later calls overtake
     * it meanwhile.
     *
     * <p>The failed sends from one key to another are repeated in their order, but each may fail again. If the keys of
     * one shard have 1,024 open calls to one key, their further sends to that key are slowed down.
     *
     * <p>Failure: {@code ValueException} if the action has captured a ref, or an actor that is not detached.
     */
    void send(ActorAction<? super A> action);

    /**
     * Calls a method that delivers elements while it runs. The stream ends when the state is saved.
     *
     * <p>Failure: a stream that loses its node after the first element is not repeated, because a second run might continue
     * it with other elements. It fails with {@code ActorUnavailableException}, and its changes may be saved or not.
     */
    <T> ObjectStream<T> stream(ActorStream<? super A, T> call);

    /** Deletes the key's state, saved maps and timers, after the earlier calls. A later call finds a new object. */
    @CanIgnoreReturnValue
    ObjectRef<Void> delete();

    /** This handle with a time limit for each call. A call that takes longer fails with {@code TaskTimedOutException}. */
    KeyHandle<A> withTimeout(Duration limit);

    String key();
}
