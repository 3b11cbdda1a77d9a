package io.mobula.session.map;

import io.mobula.api.spi.MapBatch;

/**
 * The rule for the size of a map's next batch. Pure. {@code mobula/_remote/batches.py} has the rule for Python.
 *
 * @param nanos the time that a batch should take, which is also the longest wait for a slow source to fill it
 */
public record BatchSize(int items, long nanos) {
    static final long TARGET_NANOS = 50_000_000;

    /** A few quick items say little about the next ones. */
    static final int MAX_GROWTH = 8;

    private static final int WORK_PER_SETUP = 10;
    private static final int MAX_OVERRUN = 4;

    /** Any item may take hours, so each has its own task until one is measured. */
    static final BatchSize FIRST = new BatchSize(1, TARGET_NANOS);

    /** The time after which a batch starts no further item. */
    public static long maxNanos(long setupNanos) {
        return MAX_OVERRUN * targetNanos(setupNanos);
    }

    private static long targetNanos(long setupNanos) {
        return Math.max(TARGET_NANOS, WORK_PER_SETUP * setupNanos);
    }

    /** Shrinks at once, and grows in steps. */
    BatchSize after(MapBatch.Answer answer, long maxBytes) {
        long target = targetNanos(answer.setupNanos());
        double done = answer.count();
        double byTime = done * target / Math.max(1, answer.itemNanos());
        double byBytes = done * maxBytes / Math.max(1, answer.bytes());
        double byGrowth = Math.max(items, done * MAX_GROWTH);
        return new BatchSize((int) Math.max(1, Math.min(byGrowth, Math.min(byTime, byBytes))), target);
    }
}
