package io.mobula.train;

import io.mobula.api.error.CodedException;
import io.mobula.api.spi.RetryAdvice;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a training run has failed and is not restarted. The message names the rank and the cause, and
 * {@link #getCause()} is the exception of that rank. Committed checkpoints are still in their folder.
 */
public final class TrainException extends CodedException implements RetryAdvice {
    private static final long serialVersionUID = 1L;

    /**
     * A rank failed, and no restart was left or could help. Remedy: Fix the cause, or set {@code retry(…)}. Continue
     * with {@code resume()}.
     */
    public static final String CODE = "TRAIN_FAILED";

    private final int restarts;
    private final boolean isCancelled;

    TrainException(String message, Map<String, ?> context, int restarts, @Nullable Throwable cause) {
        super(CODE, message, context, cause);
        this.restarts = restarts;
        this.isCancelled = false;
    }

    private TrainException(String run, String how, int restarts, boolean isCancelled) {
        super(CODE, "Training run " + run + " " + how + ". Call fit to start it again.", Map.of("run", run), null);
        this.restarts = restarts;
        this.isCancelled = isCancelled;
    }

    /** For a saved run that has ended without a result. */
    static TrainException stopped(String run, String how, int restarts) {
        return new TrainException(run, how, restarts, false);
    }

    static TrainException cancelled(String run, int restarts) {
        return new TrainException(run, "was cancelled", restarts, true);
    }

    /** False after a cancel, which the next attempt of a step would undo. */
    @Override
    public boolean retryMayHelp() {
        return !isCancelled;
    }

    /** How often the group was started again before this failure. */
    public int restarts() {
        return restarts;
    }

    @Override
    public String codeName() {
        return CODE;
    }
}
