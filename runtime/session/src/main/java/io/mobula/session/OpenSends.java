package io.mobula.session;

import io.mobula.api.spi.ShutdownTask;
import io.mobula.report.Counts;
import io.mobula.system.LazyLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The sends of a program to keys that have not ended. The program waits for them at its end. Thread safety: any thread. */
final class OpenSends {
    private static final Logger LOG = LazyLogger.of(OpenSends.class);

    /** Longer than a shard may take to move, or to get a new version. */
    private static final Duration MAX_WITHOUT_PROGRESS = Duration.ofSeconds(30);

    /** The wait of a JVM that ends with an open session. That may be because of Ctrl-C. */
    private static final Duration MAX_AT_EXIT = Duration.ofSeconds(2);

    private static final Duration MAX_SILENT_WAIT = Duration.ofSeconds(5);

    // Guarded by this.
    private long count;
    private @Nullable ShutdownTask atExit;

    void add(CellRef<?> send) {
        synchronized (this) {
            count++;
            if (atExit == null)
                atExit = ShutdownTask.register(
                        "mobula-open-sends",
                        MAX_AT_EXIT.multipliedBy(2),
                        () -> await(MAX_AT_EXIT.toNanos()).ifPresent(LOG::warn));
        }
        send.cell.onEnd(_ -> ended());
    }

    private synchronized void ended() {
        count--;
        notifyAll();
    }

    /** Waits as long as sends end. Returns a warning if some are left. A second call does not wait for those again. */
    synchronized Optional<String> await() {
        if (atExit == null) return Optional.empty();
        atExit.close();
        atExit = null;
        if (await(MAX_SILENT_WAIT.toNanos()).isEmpty()) return Optional.empty();
        LOG.warn("Waiting for {} to keys", Counts.of(count, "send"));
        return await(Long.MAX_VALUE);
    }

    private synchronized Optional<String> await(long maxNanos) {
        long beginNanos = System.nanoTime();
        long progressNanos = beginNanos;
        try {
            for (long fewest = count; count > 0; fewest = Math.min(fewest, count)) {
                long now = System.nanoTime();
                long leftNanos =
                        Math.min(maxNanos - (now - beginNanos), MAX_WITHOUT_PROGRESS.toNanos() - (now - progressNanos));
                if (leftNanos <= 0) break;
                TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
                if (count < fewest) progressNanos = System.nanoTime();
            }
        } catch (InterruptedException impatient) {
            Thread.currentThread().interrupt();
        }
        if (count == 0) return Optional.empty();
        return Optional.of(
                "This program ends, and cancels %s to keys. `mobula keys top NAME` shows the keys that are slow or stuck"
                        .formatted(Counts.of(count, "unfinished send")));
    }
}
