package io.mobula.tune;

import org.jspecify.annotations.Nullable;

/** Thrown when a trial cannot reach its sweep. The trial counts as lost, not as failed, because the user's code did not cause this. */
final class SweepUnreachable extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    SweepUnreachable(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
