package io.mobula.serve;

import io.mobula.api.error.TaskFailedException;
import io.mobula.serve.core.Dispatcher;
import io.mobula.serve.util.Sneaky;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits a replica that takes submitted requests to {@code maxOngoing} calls, and returns further calls to their routers. A router does not know the calls of other routers, so its call could otherwise wait behind a submitted request while another replica is idle.
 *
 * <p>Thread safety: any thread.
 */
final class CallSlots {
    /** The largest number of calls that wait for a slot. Further calls wait in the actor's queue. */
    private static final int MAX_WAITING_CALLS = 256;

    /** Thrown in place of running a call. The router sends the request again. */
    static final class FullException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private FullException(String replica) {
            super("Replica " + replica + " is full", null, false, false);
        }
    }

    private final String replica;

    /** Null if the actor's concurrency is the only limit. */
    private final @Nullable Semaphore free;

    CallSlots(String replica, Blueprints blueprints) {
        this.replica = replica;
        this.free = blueprints.asyncTimeout().isPresent() ? new Semaphore(blueprints.maxOngoing(), true) : null;
    }

    /** The concurrency of the replica's actor. It includes the calls that wait for a slot. */
    static int concurrency(Blueprints blueprints) {
        int slots = blueprints.maxOngoing();
        if (blueprints.asyncTimeout().isEmpty()) return slots;
        return (int) Math.min(Integer.MAX_VALUE, slots + Math.min(4L * slots, MAX_WAITING_CALLS));
    }

    /** Whether a call has failed because it got no slot. */
    static boolean wasFull(Throwable thrown) {
        return thrown instanceof TaskFailedException failed && failed.getCause() instanceof FullException;
    }

    FullException full() {
        return new FullException(replica);
    }

    <R extends @Nullable Object> R run(Supplier<R> call) {
        if (free == null) return call.get();
        try {

            if (!free.tryAcquire(Dispatcher.SLOT_WAIT_NANOS, TimeUnit.NANOSECONDS)) throw full();
        } catch (InterruptedException cancelled) {
            throw Sneaky.rethrown(cancelled);
        }
        try {
            return call.get();
        } finally {
            free.release();
        }
    }
}
