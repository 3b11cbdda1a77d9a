package io.mobula.run.log;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Remembers how the runs for a workflow's times and partitions have ended, after {@link Retention} has deleted them. */
public record ExpiredRuns(RecordJournal journal, String workflow) {
    /** Tens of thousands of entries. Beyond it, only the latest time of the older ones is kept. */
    private static final long MAX_BYTES = 8 << 20;

    private static final int MAX_CAUSE_BYTES = 2_048;

    /** @param inputDigest see {@link #digest}; the input itself is deleted with its run */
    @StoredRecord(81)
    public record Entry(
            @Field(1) String key,
            @Field(2) RunSummary.State state,
            @Field(3) long endedMillis,
            @Field(4) String inputDigest,
            @Field(5) Value cause) {}

    /** The header of the stream, once entries were dropped. */
    @StoredRecord(82)
    record Forgotten(@Field(1) Instant latestTime) {}

    public static String digest(Value input) {
        return Digests.shortHex(input.saved().bytes());
    }

    public List<Entry> all() {
        return journal.records(stream(), 0, Entry.class);
    }

    /** A run for this time or an earlier one may have expired without an entry. */
    public Optional<Instant> forgottenUntil() {
        return journal.header(stream(), Forgotten.class).value().map(Forgotten::latestTime);
    }

    /** Adds the entry for a run to the transaction that deletes it. Other runs than those for an item need none. */
    void add(Transaction change, RunSummary run, RunCommand.Start start) {
        RepeatedKey key = RepeatedKey.parse(run.identity().key());
        if (key.time().isEmpty() && !key.first().startsWith(RepeatedKey.PARTITION)) return;
        journal.find(stream()).filter(full -> full.sizeBytes() > MAX_BYTES).ifPresent(full -> forget(change, full));
        boolean isSmall =
                start.cause().saved().files().isEmpty() && start.cause().sizeBytes() <= MAX_CAUSE_BYTES;
        Value cause = isSmall ? start.cause() : Value.NOTHING;
        RecordJournal.append(
                change,
                stream(),
                new Entry(key.first(), run.state(), run.changedMillis(), digest(start.input()), cause));
    }

    private void forget(Transaction change, Journal.Stream full) {
        Optional<Instant> latest = Stream.concat(
                        forgottenUntil().stream(),
                        all().stream().flatMap(entry -> RepeatedKey.parse(entry.key).time().stream()))
                .max(Comparator.naturalOrder());
        RecordJournal.expectUnchanged(change, full).delete(stream());
        latest.ifPresent(time -> RecordJournal.setHeader(change, stream(), new Forgotten(time)));
    }

    private String stream() {
        return Streams.EXPIRED.of(workflow);
    }
}
