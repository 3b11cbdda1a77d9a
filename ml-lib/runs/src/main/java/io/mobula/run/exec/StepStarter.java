package io.mobula.run.exec;

import io.mobula.run.host.CurrentRun;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets a durable function continue while one of its steps runs. The function must start its steps in a fixed order. */
public interface StepStarter {
    /** Works only on the thread of a durable function. */
    static StepStarter current() {
        return (StepStarter) CurrentRun.VALUE.get();
    }

    /**
     * Returns a supplier that waits for the step, and returns or throws as the step does.
     *
     * @param step runs exactly one step of this name, on another thread
     */
    <T extends @Nullable Object> Supplier<T> start(String name, Supplier<T> step);
}
