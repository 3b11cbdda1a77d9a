package io.mobula.python.protocol;

import io.mobula.python.values.Received;
import io.mobula.python.values.Value;
import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers a Python process. The asks of a call are answered on the thread that waits for that call. */
@FunctionalInterface
public interface Asks {

    Asks NONE = (name, _) -> {
        throw new IllegalStateException("This call of Python cannot answer '" + name + "'");
    };

    /** An answer that is no data. */
    record Values(List<Value> values) {}

    /** Must not call the same worker. An exception is raised in Python. */
    @Nullable
    Object answer(String name, List<Received> arguments) throws Exception;

    /** Takes an element of the call's stream. An exception ends the wait for the call. */
    default void yielded(List<Received> element) {
        throw new IllegalStateException("The call has no stream");
    }

    /**
     * A place within the stored result of the task, which saves a copy.
     *
     * @param type the Python class of the result
     */
    default Optional<MemorySegment> resultPlace(long sizeBytes, String type) {
        return Optional.empty();
    }

    /** The call has ended its actor. This may run on any thread. */
    default void exited() {}
}
