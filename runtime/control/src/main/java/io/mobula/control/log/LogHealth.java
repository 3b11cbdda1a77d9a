package io.mobula.control.log;

import java.time.Duration;
import java.util.Optional;

/**
 * Detects that a replica can no longer write. After a failed write, Ratis keeps the lead but accepts no more entries.
 *
 * <p>There are two signs: Ratis reports a failed write, or an entry gets no answer for a long time. A leader that only lacks a majority fails its entries sooner.
 *
 * <p>Thread safety: any thread.
 */
final class LogHealth {
    /** Time without any answer after which the disk is considered broken. */
    static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

    /** Checks come several times a second. In a longer gap this process was paused, so the gap counts as this much only. */
    private static final long LONGEST_GAP_NANOS = 1_000_000_000;

    private final long limitNanos;
    private int unanswered;

    /** Time without an answer during which this process was running, until {@link #countedUntilNanos}. */
    private long waitedNanos;

    private long countedUntilNanos;
    private Optional<String> failure = Optional.empty();

    LogHealth(Duration limit) {
        limitNanos = limit.toNanos();
    }

    synchronized void submitted(long nowNanos) {
        if (unanswered++ == 0) restart(nowNanos);
    }

    /** Records that an entry was logged or refused. */
    synchronized void answered(long nowNanos) {
        unanswered--;
        restart(nowNanos);
    }

    private void restart(long nowNanos) {
        waitedNanos = 0;
        countedUntilNanos = nowNanos;
    }

    /** Records a failed write. Only the first one is kept, because later failures are its consequences. */
    synchronized void writeFailed(Throwable cause) {
        if (failure.isPresent()) return;
        Throwable root = cause;
        while (root.getCause() != null) root = root.getCause();
        failure = Optional.of(root.getMessage() == null ? root.toString() : root.getMessage());
    }

    /** The reason why this replica cannot write any more; empty while it can. */
    synchronized Optional<String> failure(long nowNanos) {
        if (failure.isPresent() || unanswered == 0) return failure;
        waitedNanos += Math.min(nowNanos - countedUntilNanos, LONGEST_GAP_NANOS);
        countedUntilNanos = nowNanos;
        if (waitedNanos < limitNanos) return failure;
        return Optional.of("an entry was not written within " + limitNanos / 1_000_000_000 + " s");
    }
}
