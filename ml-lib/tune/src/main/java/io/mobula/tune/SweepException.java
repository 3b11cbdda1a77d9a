package io.mobula.tune;

import io.mobula.api.error.CodedException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Thrown when a sweep has no result. {@link #code()} tells why. */
public final class SweepException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The reasons for a {@link SweepException}. */
    public enum Code {
        /**
         * All trials failed, the first ones failed alike, or the best ones did not read their checkpoints. The cause is
         * the exception of the first one. Remedy: Test a single configuration, or set {@code retry(…)} or
         * <a href="{@docRoot}/../tune.html#when-the-first-trials-fail">{@code neverGiveUp()}</a>.
         */
        SWEEP_FAILED,
        /**
         * {@code best()} found no successful trial with a report. Remedy: Read {@code all()}. Allow more time or
         * budget.
         */
        SWEEP_EMPTY,
        /**
         * The session closed, or a saved sweep stopped early. Remedy: Close after {@code results()}. Continue with
         * {@code resume()}.
         */
        SWEEP_LOST,
        /**
         * The saved sweep has other code, data or settings, or more trials. Remedy: Choose
         * <a href="{@docRoot}/../tune.html#when-a-saved-sweep-has-changed">{@code ifChanged}</a>, undo the
         * change, or rename.
         */
        SWEEP_CHANGED,
        /** The saved sweep is already running. Remedy: Read it with {@code find}, or use {@code mobula runs cancel}. */
        SWEEP_BUSY
    }

    private final Code code;

    SweepException(Code code, String sweep, String message, @Nullable Throwable cause) {
        super(code.name(), "Sweep " + sweep + " " + message, Map.of("sweep", sweep), cause);
        this.code = code;
    }

    /** The reason of this exception. */
    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }
}
