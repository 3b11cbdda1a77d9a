package io.mobula.python.flow;

import java.util.Optional;
import java.util.stream.Stream;

/** Carries the exception of a task to its workflow, as a suppressed one of Java's exception. Runs store this class. */
final class PickledException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final byte[] pickle;

    PickledException(byte[] pickle) {
        super("a copy for the workflow's code", null, false, false);
        this.pickle = pickle;
    }

    static Optional<byte[]> in(Throwable failure) {
        return Stream.of(failure.getSuppressed())
                .filter(PickledException.class::isInstance)
                .map(found -> ((PickledException) found).pickle)
                .findFirst();
    }
}
