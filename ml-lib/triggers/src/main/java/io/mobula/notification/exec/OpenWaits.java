package io.mobula.notification.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Follows the log of one run, and keeps its steps that wait for a signal. It reads only the new records. */
final class OpenWaits {
    /** @param seenMillis when this process first read the beginning */
    record Wait(RunEvent.Began began, long seenMillis) {}

    private final RecordJournal journal;
    private final String stream;
    private final Map<String, Wait> byPath = new LinkedHashMap<>();
    private long version = Journal.ABSENT;

    /**
     * The index and the hash of the last record with events that was read; -1 before the first. A loop replaces the log
     * by a shorter one, and then this record is gone or different.
     */
    private long anchor = -1;

    private int anchorHash;

    OpenWaits(RecordJournal journal, String run) {
        this.journal = journal;
        this.stream = Streams.EVENTS.of(run);
    }

    /** The waits that have not ended. The caller removes those that it has dealt with. */
    Collection<Wait> all() {
        return byPath.values();
    }

    /** Reads the log if it is newer than what was read before. */
    void follow(long logVersion, long nowMillis) {
        if (logVersion <= version) return;
        long index = Math.max(0, anchor);
        List<byte[]> page = journal.pageOfBytes(stream, index);
        Map<String, Wait> earlier = Map.of();
        if (anchor >= 0 && (page.isEmpty() || Arrays.hashCode(page.getFirst()) != anchorHash)) {
            earlier = Map.copyOf(byPath);
            byPath.clear();
            anchor = -1;
            index = 0;
            page = journal.pageOfBytes(stream, 0);
        }
        for (; !page.isEmpty(); page = journal.pageOfBytes(stream, index))
            for (byte[] record : page) {
                if (index > anchor) read(record, index, nowMillis);
                index++;
            }
        for (Wait old : earlier.values())
            byPath.computeIfPresent(
                    old.began().path(), (_, wait) -> wait.began().equals(old.began()) ? old : wait);
        version = logVersion;
    }

    /** Signals whose names begin with {@code mobula.} come from Mobula itself. */
    private static boolean waitsForUser(RunEvent.Step step) {
        return step.kind() == StepKind.SIGNAL && !step.detail().startsWith("mobula.");
    }

    private void read(byte[] record, long index, long nowMillis) {
        RecordCodec.read(record, EventBatch.class).events().forEach(event -> {
            anchor = index;
            if (event instanceof RunEvent.Began began && waitsForUser(began.step()))
                byPath.put(began.path(), new Wait(began, nowMillis));
            else if (event instanceof RunEvent.Succeeded || event instanceof RunEvent.Failed)
                byPath.remove(event.path());
        });
        if (anchor == index) anchorHash = Arrays.hashCode(record);
    }
}
