package io.mobula.session.map;

import io.mobula.api.spi.MapBatch;
import java.util.concurrent.Semaphore;

/** Runs the batches of one map as tasks. */
public interface BatchTasks {
    /** The task of one batch. */
    interface Started {
        boolean hasEnded();

        /** Fetches the answer of the ended task. Throws {@code MobulaException} if the task has failed as a whole. */
        MapBatch.Answer answer();

        /** Cancels the task unless it has ended, and frees its objects. */
        void close();
    }

    /** The name of the tasks. */
    String name();

    /** The number of these tasks that the present nodes can run at once; at least 1. */
    int slots();

    /** @param onEnd runs on any thread, and must not block */
    Started start(Items items, long maxResultBytes, Runnable onEnd);

    /** Throws if the session has ended, the deadline has passed, or the thread is interrupted. */
    void checkMayContinue();

    /** Waits for a permit, at most for this time. A task lends its CPUs meanwhile. */
    void await(Semaphore news, long nanos);

    /** Frees the function. */
    void close();
}
