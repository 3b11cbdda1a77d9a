package io.mobula.trigger;

import java.time.Instant;
import java.util.List;

/**
 * A backfill at one moment.
 *
 * @param items its times or partitions in words
 * @param total the number of those
 * @param failed the number of its runs that have failed or were cancelled. A later retry does not change it
 * @param leftOut the number of items that needed no run
 * @param running the ids of its runs that are under way
 * @param note why it waits or has stopped; may be empty
 */
public record BackfillStatus(
        String id,
        String workflow,
        String items,
        State state,
        Instant started,
        int total,
        int succeeded,
        int failed,
        int leftOut,
        List<String> running,
        String note) {
    public enum State {
        RUNNING,
        /** All its runs have succeeded. */
        SUCCEEDED,
        /** At least one of its runs has not succeeded. */
        FAILED,
        CANCELLED
    }

    /** The number of items that need nothing more. */
    public int done() {
        return succeeded + failed + leftOut;
    }
}
