package io.mobula.core.owner;

import io.mobula.core.id.ProcessId;

/** Orders from {@link OwnerTasks} that go straight out of the core: to the queues of stream elements and the timers. */
public interface TaskShell {
    /** Drops all elements received so far, because another push starts from the first. */
    void restartElements(OwnedStream stream);

    /**
     * Drops the elements that were lost with a dead host. Returns the index of the first lost element that the consumer has not taken, or {@link Long#MAX_VALUE} if there is none. Later elements
     * are dropped too.
     */
    long elementsLost(OwnedStream stream, ProcessId dead);

    /** The clock of the timers. */
    long nowNanos();

    /** Reports {@link TaskEvent.RetryDue} after the delay. */
    void retryLater(OwnedTask task, int attempt, long delayNanos);

    /** Reports that a task returns to a host that could not fetch its argument, because no other can run it. */
    default void fetchRepeated(FailedFetch failed) {}
}
