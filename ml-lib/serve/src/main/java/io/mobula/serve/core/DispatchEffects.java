package io.mobula.serve.core;

/** The orders of a {@link Dispatcher} to the code around it. They are given while that code holds its lock: collect them, and run them after the lock is released. */
public interface DispatchEffects<T> {
    /** Send this call to its replica. */
    void send(ReplicaCall<T> call);

    /** Answer the request with an error. The dispatcher has forgotten it. */
    void refuse(Ticket<T> ticket, Refusal reason);

    /** Cancel the call, because all of its requests were cancelled. */
    void abandon(ReplicaCall<T> call);

    /** Call {@link Dispatcher#wake} at this time. Replaces the earlier order. */
    void wakeAt(long nanos);

    /** Ask the replica whether it is alive, and report the result to {@link Dispatcher#heard} or {@link Dispatcher#notHeard}. */
    void ask(String replica);

    /** Treat the open calls to this replica as lost: it has stopped answering, while other replicas still answer. */
    void silent(String replica);

    /** Ask the replica to take the suspects of only this dispatcher for a moment. Call {@link Dispatcher#claimed} if it agrees. */
    void claim(String replica);

    /** Why a request was refused. */
    enum Refusal {
        /** {@code maxQueued} requests are already waiting. */
        QUEUE_FULL,
        /** No replica is ready. */
        NO_REPLICA,
        /** The request names a version of the model that has stopped serving. */
        VERSION_GONE,
        /** The request was in a replica that crashed, and has then crashed another one by itself. */
        CAUSED_CRASH,
        /** Every replica that the request was sent to was lost, and no retries are left. */
        LOST
    }
}
