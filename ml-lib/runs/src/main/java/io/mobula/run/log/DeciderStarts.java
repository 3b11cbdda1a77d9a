package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;

/**
 * Counts the starts of a program's decider that came in quick succession. It is the header of the decider's stream.
 *
 * @param count the number of starts, each less than a minute after the one before
 */
@StoredRecord(28)
public record DeciderStarts(@Field(1) int count, @Field(2) long latestMillis) {
    private static final long QUICK_MILLIS = 60_000;

    public static DeciderStarts read(RecordJournal journal, String program) {
        return journal.header(Streams.DECIDER.of(program), DeciderStarts.class)
                .value()
                .orElse(new DeciderStarts(0, 0));
    }

    /** The count, or 0 if the latest start is no longer recent. */
    public int recent(long nowMillis) {
        return nowMillis - latestMillis < QUICK_MILLIS ? count : 0;
    }

    /** The header after one more start. */
    public DeciderStarts next(long nowMillis) {
        return new DeciderStarts(recent(nowMillis) + 1, nowMillis);
    }
}
