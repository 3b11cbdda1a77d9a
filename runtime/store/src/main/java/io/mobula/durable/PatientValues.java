package io.mobula.durable;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import io.mobula.system.LazyLogger;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Repeats saves and loads for a minute. That leaves time for a dead node to leave the cluster's list, and for replaced files
 * to be deleted. Thread safety: any thread.
 */
public record PatientValues(DurableValues values) implements DurableValues {
    private static final Logger LOG = LazyLogger.of(PatientValues.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MAX_ATTEMPTS = 60;

    @Override
    public DurableValue save(Blob bytes) {
        return repeat(() -> values.save(bytes));
    }

    @Override
    public MemorySegment load(DurableValue value) {
        return repeat(() -> values.load(value));
    }

    private static <T> T repeat(Supplier<T> action) {
        for (int attempt = 1; ; attempt++) {
            try {
                return action.get();
            } catch (ObjectStoreFullException | ObjectLostException failure) {
                if (attempt == 1) LOG.warn("Work waits for a file of the cluster. {}", failure.getMessage());
                if (attempt == MAX_ATTEMPTS || !pause()) throw failure;
            }
        }
    }

    /** Returns false if the thread is interrupted. */
    private static boolean pause() {
        try {
            Thread.sleep(PAUSE);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void claim(DurableValue value) {
        values.claim(value);
    }

    @Override
    public void unclaim(DurableValue value) {
        values.unclaim(value);
    }
}
