package io.mobula.executor;

import io.mobula.api.spi.ProgramFiles;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The files of this executor's job, for its threads that run no task, such as those of a workflow's own code. */
public final class ExecutorFiles {
    private static final AtomicReference<@Nullable ProgramFiles> PRESENT = new AtomicReference<>();

    private ExecutorFiles() {}

    /** Empty in any other process. */
    public static Optional<ProgramFiles> get() {
        return Optional.ofNullable(PRESENT.get());
    }

    public static void set(ProgramFiles files) {
        PRESENT.set(files);
    }

    public static void remove(ProgramFiles files) {
        PRESENT.compareAndSet(files, null);
    }
}
