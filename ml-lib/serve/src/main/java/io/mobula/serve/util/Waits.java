package io.mobula.serve.util;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** The waits of {@code Serve.await()}, for events that cannot fail. */
public final class Waits {
    private Waits() {}

    @CanIgnoreReturnValue
    public static boolean of(CompletableFuture<Boolean> event) {
        try {
            return event.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(ErrorCode.WAIT_INTERRUPTED, "Serve.await() was interrupted", e);
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
