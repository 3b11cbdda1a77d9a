package io.mobula.api.spi;

import io.mobula.api.error.MobulaException;
import java.util.Optional;

/**
 * Marks an exception which says that the child process that did a body's work has died. If the body ends with it, also as
 * a cause, the rules for a lost process apply instead of those for exceptions: a task runs again within {@code
 * maxRetries}, and an actor restarts within {@code maxRestarts}.
 */
public interface LostProcess {
    /** How the process has ended, as a part of a sentence. */
    String why();

    /** Whether the process also did the work of others, which may have caused its death. */
    default boolean wasShared() {
        return false;
    }

    /** The masked {@link #why} of the loss that {@link #find} finds. */
    static Optional<String> in(Throwable thrown) {
        return find(thrown).map(lost -> SecretMask.ofProcess().apply(lost.why()));
    }

    /** Searches the exception and its causes, but not the failures of other tasks and actors. */
    static Optional<LostProcess> find(Throwable thrown) {
        Throwable cause = PrintableError.of(thrown); // the methods of a user's exception may throw
        for (int depth = 0; depth < 100 && cause != null && !(cause instanceof MobulaException); depth++) {
            if (cause instanceof LostProcess lost) return Optional.of(lost);
            cause = cause.getCause();
        }
        return Optional.empty();
    }
}
