package io.mobula.serve;

import io.mobula.api.ActorCall;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.ObjectRef;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Calls the replicas of a deployment with typed methods, from any process of the cluster. Tasks, actors and other deployments may capture a handle, so that one deployment can call another.
 *
 * {@snippet :
 * Label one = digits.call(p -> p.label(image)).get();
 * Label gathered = digits.callBatched(Predictor::labels, image).get(); // shares a batch with calls of other threads
 * }
 *
 * <p>Delivery: each call goes to one replica. If that replica is lost, the call goes to another one. The deployment's {@code maxRetries} limits how often this happens to a call that may already have run; so a call can run
 * more than once unless {@code maxRetries} is 0. Calls have no order among each other.
 *
 * <p>Failure: {@code call} and {@code callBatched} throw {@code ActorQueueFullException} if {@code maxQueued} requests of this process are already waiting. A call waits for replicas that are starting. After the timeout of this handle or of the deployment,
 * the returned ref fails with {@code ActorUnavailableException} if no replica is ready, otherwise with {@code TaskTimedOutException}. It fails with {@code TaskFailedException} if the called method throws; its exception is the cause.
 *
 * <p>Thread safety: all methods from any thread. A returned ref is only valid in this process: tasks may capture the handle or the value of the ref, but not the ref.
 *
 * @param <A> the deployed class
 */
public interface Handle<A> {
    /** The name of the deployment. */
    String name();

    /** Calls a method of the deployed class on one replica, and returns a ref to the result. */
    @CanIgnoreReturnValue
    <R extends @Nullable Object> ObjectRef<R> call(ActorCall<? super A, ? extends R> call);

    /**
     * Calls a method that takes a list of items. The item shares the list with items of other threads that call the same method. {@link Deployment#batch} sets the largest batch and how long its first item waits.
     *
     * <p>Failure: {@code IllegalArgumentException} if the method captures values. If the method throws for a batch, it runs again with smaller parts, so that only the items that cause the exception fail. If {@code maxRetries} is 0, nothing runs again and all items of the batch fail.
     */
    @CanIgnoreReturnValue
    <I, O> ObjectRef<O> callBatched(Route<? super A, List<I>, List<O>> method, I item);

    /** Returns a handle on the same deployment whose calls fail if no answer comes within this time. */
    Handle<A> withTimeout(Duration limit);

    /**
     * Returns a handle on the same deployment whose calls have this key. They prefer the same replica as HTTP requests with that {@linkplain Deployment#key key}. The deployment needs no option for it.
     *
     * <p>Failure: {@code IllegalArgumentException} unless the key has 1 to 1,024 bytes in UTF-8, without control characters.
     */
    default Handle<A> withKey(String key) {
        throw new UnsupportedOperationException(getClass().getName() + " takes no keys");
    }

    /**
     * Returns the state of the deployment, with its replicas and their traffic.
     *
     * <p>Cost: one call to the controller.
     */
    ServeStatus.DeploymentStatus status();
}
