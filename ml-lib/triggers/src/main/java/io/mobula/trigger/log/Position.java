package io.mobula.trigger.log;

import io.mobula.run.record.Field;

/**
 * How far a trigger has handled its events. At most one field is set.
 *
 * @param handledMillis times of a schedule up to this one need no run. Files from before it count as old, until they are
 *     listed. For a stale asset, it is the start of the latest refresh that has left out no failed job
 * @param feedCursor the ends of runs up to this transaction need no run
 * @param isListed whether the old files are listed, so that their fingerprints tell them from new ones
 */
public record Position(
        @Field(1) long handledMillis,
        @Field(2) long feedCursor,
        @Field(3) boolean isListed) {
    public static final Position LISTED = new Position(0, 0, true);

    public static Position time(long millis) {
        return new Position(millis, 0, false);
    }

    public static Position inFeed(long transaction) {
        return new Position(0, transaction, false);
    }
}
