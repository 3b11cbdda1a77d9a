package io.mobula.api.spi.system;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ExitException;
import java.util.Map;

/**
 * Refuses calls of {@code System.exit}, {@code Runtime.exit} and {@code Runtime.halt} in bodies, because other tasks
 * run in the same process.
 *
 * <p>When the runtime loads a class of a job, it replaces such calls by calls of this class. Calls inside the JDK and
 * calls by reflection are not replaced.
 */
public final class Exits {
    private Exits() {}

    /** Replaces {@link System#exit}. */
    @SuppressWarnings("DoNotCallSuggester") // only replaced calls reach it
    public static void refuse(int status) {
        throw new ExitException(
                ErrorCode.EXIT_REFUSED,
                "A task called exit(" + status
                        + "), which would have ended the work of others in this process. Throw an exception to fail the task, or return to end it",
                Map.of("status", status),
                null);
    }

    /** Replaces {@link Runtime#exit} and {@link Runtime#halt}. */
    public static void refuse(Runtime runtime, int status) {
        refuse(status);
    }
}
