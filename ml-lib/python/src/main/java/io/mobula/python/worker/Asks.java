package io.mobula.python.worker;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers {@code mobula._worker.ask} on the thread that has made the call. */
@FunctionalInterface
public interface Asks {
    Asks NONE = (kind, _) -> {
        throw new IllegalStateException("This call of Python cannot answer '" + kind + "'");
    };

    /** Must not call the same worker. An exception is raised in Python as a {@code JavaError}. */
    @Nullable
    Object answer(String kind, List<Received> values) throws Exception;
}
