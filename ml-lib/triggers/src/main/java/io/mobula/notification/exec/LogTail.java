package io.mobula.notification.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Reads the new events in the log of one run. */
final class LogTail {
    private final RecordJournal journal;
    private final String stream;
    private long version = Journal.ABSENT;
    /**
     * The index and the hash of the last record with events that was read; -1 before the first. A loop replaces the log
     * by a shorter one, and then this record is gone or different.
     */
    private long anchor = -1;

    private int anchorHash;

    LogTail(RecordJournal journal, String run) {
        this.journal = journal;
        this.stream = Streams.EVENTS.of(run);
    }

    /**
     * Reads the log if it is newer than what was read before.
     *
     * @param replaced runs before a log that was replaced is read from its beginning
     */
    void follow(long logVersion, Runnable replaced, Consumer<RunEvent> reader) {
        if (logVersion <= version) return;
        long index = Math.max(0, anchor);
        List<byte[]> page = journal.pageOfBytes(stream, index);
        if (anchor >= 0 && (page.isEmpty() || Arrays.hashCode(page.getFirst()) != anchorHash)) {
            replaced.run();
            anchor = -1;
            index = 0;
            page = journal.pageOfBytes(stream, 0);
        }
        for (; !page.isEmpty(); page = journal.pageOfBytes(stream, index))
            for (byte[] record : page) {
                if (index > anchor) read(record, index, reader);
                index++;
            }
        version = logVersion;
    }

    private void read(byte[] record, long index, Consumer<RunEvent> reader) {
        List<RunEvent> events = RecordCodec.read(record, EventBatch.class).events();
        if (events.isEmpty()) return;
        events.forEach(reader);
        anchor = index;
        anchorHash = Arrays.hashCode(record);
    }
}
