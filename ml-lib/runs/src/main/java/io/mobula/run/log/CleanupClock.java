package io.mobula.run.log;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * The time by which old runs are deleted. It follows a jump of the clock only a day later, so that a wrong date does not
 * delete all ended runs at once.
 *
 * @param trustedMillis a reading of the clock from at least a day before {@code seenMillis}, or the first reading
 * @param seenMillis the latest reading that was stored
 */
@StoredRecord(27)
public record CleanupClock(
        @Field(1) long trustedMillis, @Field(2) long seenMillis) {
    private static final String SETTING = Streams.SETTING.of("cleanup-clock");
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Stores the clock's reading about once a day, and returns the time for the cleanup. */
    public static long read(RecordJournal journal, long nowMillis) {
        Optional<CleanupClock> stored =
                journal.header(SETTING, CleanupClock.class).value();
        CleanupClock next =
                stored.map(clock -> clock.at(nowMillis)).orElseGet(() -> new CleanupClock(nowMillis, nowMillis));
        if (!stored.equals(Optional.of(next))) next.write(journal);
        return Math.min(nowMillis, next.trustedMillis + 2 * DAY_MILLIS);
    }

    private CleanupClock at(long nowMillis) {
        if (nowMillis < seenMillis) return new CleanupClock(Math.min(trustedMillis, nowMillis), nowMillis);
        return nowMillis - seenMillis >= DAY_MILLIS ? new CleanupClock(seenMillis, nowMillis) : this;
    }

    private void write(RecordJournal journal) {

        try {
            journal.commit(RecordJournal.setHeader(new Transaction(), SETTING, this));
        } catch (ObjectStoreFullException full) {
            // The cleanup must continue, because it makes room.
        }
    }
}
