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

    /** Searches the exception and its causes, but not the failures of other tasks and actors. */
    static Optional<String> in(Throwable thrown) {
        Throwable cause = PrintableError.of(thrown); // the methods of a user's exception may throw
        for (int depth = 0; depth < 100 && cause != null && !(cause instanceof MobulaException); depth++) {
            if (cause instanceof LostProcess lost)
                return Optional.of(SecretMask.ofProcess().apply(lost.why()));
            cause = cause.getCause();
        }
        return Optional.empty();
    }
}
