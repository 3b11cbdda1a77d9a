package io.mobula.run.host;

import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import java.util.Optional;

/** The run to which the code on this thread belongs: the workflow's own code, a step, or a trial or rank of a step. */
public interface CurrentRun {
    ScopedValue<CurrentRun> VALUE = ScopedValue.newInstance();

    static Optional<CurrentRun> find() {
        return VALUE.isBound() ? Optional.of(VALUE.get()) : Optional.empty();
    }

    /** The storage for the code on this thread, which is a task or the own code of a workflow. */
    static RunStorage storageOfThread() {
        return find().flatMap(CurrentRun::storageOutsideTask).orElseGet(() -> RunStorage.of(Mobula.current()));
    }

    default Optional<RunStorage> storageOutsideTask() {
        return Optional.empty();
    }

    /** Identifies the run. Unlike its id, the key differs between projects and between clusters. */
    String runKey();

    /** Whether the code is that of a step which had succeeded, and which a retry or a replay runs again. */
    default boolean repeatsStep() {
        return false;
    }

    /** The idempotency key with which a {@linkplain #repeatsStep repeated} step had last succeeded. */
    default Optional<String> earlierStepKey() {
        return Optional.empty();
    }

    /**
     * Adds output of the workflow's own code to the log of the run, unless a code replay repeats it. Does nothing within
     * a step, whose output is recorded anyway.
     */
    default void print(String lines) {}
}
