package io.mobula.controlapi.access;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.operation.ApiJson;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The audit log in the journal: the streams {@code access/audit/NUMBER}, with one record of JSON for each entry. When a new
 * segment begins, the oldest is deleted. Several processes may append at the same time.
 */
public final class AuditLog {
    private static final String SEGMENTS = "access/audit/";

    /** The log keeps at most {@code segments} streams of about {@code entriesPerSegment} entries. */
    record Limits(int segments, int entriesPerSegment) {}

    private final Supplier<RecordJournal> journal;
    private final Limits limits;

    private final ReentrantLock reading = new ReentrantLock();

    /** The entries that were read before, by stream. Guarded by {@link #reading}. */
    private final Map<String, List<AuditEntry>> known = new HashMap<>();

    public AuditLog(Supplier<RecordJournal> journal) {
        this(journal, new Limits(50, 1_000));
    }

    AuditLog(Supplier<RecordJournal> journal, Limits limits) {
        this.journal = journal;
        this.limits = limits;
    }

    /** Blocks until the entry is on disk. */
    public void append(AuditEntry entry) {
        RecordJournal streams = journal.get();
        List<Journal.Stream> segments = streams.listAll(SEGMENTS);
        var change = new Transaction();
        long number = segments.isEmpty()
                ? 0
                : Long.parseLong(segments.getLast().name().substring(SEGMENTS.length()));
        if (!segments.isEmpty() && segments.getLast().records() >= limits.entriesPerSegment) {
            number++;
            for (int i = 0; i <= segments.size() - limits.segments; i++)
                change.delete(segments.get(i).name());
        }
        change.append(SEGMENTS + "%012d".formatted(number), ApiJson.MAPPER.writeValueAsBytes(entry));
        streams.commit(change);
    }

    /** All entries, newest first. Reads only those that were added since the last call. */
    public List<AuditEntry> read() throws InterruptedException {
        RecordJournal streams = journal.get();
        reading.lockInterruptibly();
        try {
            List<Journal.Stream> segments = streams.listAll(SEGMENTS);
            known.keySet().retainAll(segments.stream().map(Journal.Stream::name).toList());
            var all = new ArrayList<AuditEntry>();
            for (Journal.Stream segment : segments) {
                List<AuditEntry> entries = known.computeIfAbsent(segment.name(), _ -> new ArrayList<>());
                if (entries.size() < segment.records())
                    streams.readBytes(
                            segment.name(),
                            entries.size(),
                            record -> entries.add(ApiJson.MAPPER.readValue(record, AuditEntry.class)));
                all.addAll(entries);
            }
            return all.reversed();
        } finally {
            reading.unlock();
        }
    }
}
