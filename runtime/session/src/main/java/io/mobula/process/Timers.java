package io.mobula.process;

import io.mobula.system.Threads;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs delayed actions on one thread. The thread starts at the first use, so a program without deadlines has none. */
public final class Timers implements AutoCloseable {
    private @Nullable ScheduledThreadPoolExecutor executor;
    private boolean closed;

    /** @return cancels the action; null after close, when no further action runs */
    public synchronized @Nullable ScheduledFuture<?> after(long delayNanos, Runnable action) {
        if (closed) return null;
        if (executor == null) {
            executor = new ScheduledThreadPoolExecutor(
                    1, Threads.daemon("mobula-timer").factory());
            executor.setRemoveOnCancelPolicy(true);
        }
        return executor.schedule(action, Math.max(0, delayNanos), TimeUnit.NANOSECONDS);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (executor != null) executor.shutdownNow();
    }
}
