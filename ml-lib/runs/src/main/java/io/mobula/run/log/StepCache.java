package io.mobula.run.log;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Results of steps by a key, shared by all runs and programs of a journal. */
public record StepCache(RunStorage storage) {
    public static final String EXPIRED = "its result has expired";

    /** The fingerprint of a step outlives its result by this time, so that a later miss can still be explained. */
    static final Duration FINGERPRINT_GRACE = Duration.ofDays(30);

    /**
     * The fingerprint with which a step has stored a result.
     *
     * @param step a hash that identifies the step in all runs
     */
    public record Origin(String step, StoredFingerprint fingerprint) {}

    /**
     * The result of a step, and the artifacts that the step has saved and read.
     *
     * @param reads must be unchanged for a hit
     */
    public record Entry(
            @Field(1) Value value,
            @Field(2) List<ArtifactUse> artifacts,
            @Field(3) Optional<StepReads> reads) {
        public Entry(Value value, List<ArtifactUse> artifacts) {
            this(value, artifacts, Optional.empty());
        }
    }

    /** The only record of a key's stream. */
    @StoredRecord(24)
    public record Result(
            @Field(1) long madeMillis, @Field(2) Entry entry) {}

    /** The header of a key's stream. */
    @StoredRecord(25)
    public record Expiry(@Field(1) long expiresMillis) {}

    /**
     * The entry, if it is not older than {@code age} and its files exist.
     *
     * @param refused hears the reason if there is an entry that cannot be used
     */
    public Optional<Entry> find(String key, Duration age, long nowMillis, Consumer<String> refused) {
        Optional<Result> found = RecordJournal.of(storage).monotonic().record(Streams.CACHE.of(key), 0, Result.class);
        if (found.isEmpty()) return Optional.empty();
        SavedValue saved = found.get().entry().value().saved();
        if (nowMillis - found.get().madeMillis() > age.toMillis()) refused.accept(EXPIRED);
        else if (!saved.files().isEmpty() && !storage.claim(saved)) refused.accept("the files of its result are gone");
        else return found.map(Result::entry);
        return Optional.empty();
    }

    /** The fingerprint of the last result that this {@linkplain Origin#step step} has stored. */
    public Optional<StoredFingerprint> lastFingerprint(String step) {
        return RecordJournal.of(storage).monotonic().record(streamOfStep(step), 0, StoredFingerprint.class);
    }

    /** It lies among the results and has their header, so the cleanup deletes it. */
    private static String streamOfStep(String step) {
        return Streams.CACHE.of("step-" + step);
    }

    /** Stores a value without waiting. If that fails, the step only runs again the next time. */
    public void put(String key, Entry entry, Duration age, long nowMillis, Optional<Origin> origin) {
        byte[] record = RecordCodec.bytes(new Result(nowMillis, entry));
        if (record.length > Transaction.MOST_BYTES / 2) return;
        String stream = Streams.CACHE.of(key);
        var change = new Transaction()
                .delete(stream)
                .keep(stream, entry.value().saved().files());
        RecordJournal.setHeader(change, stream, new Expiry(nowMillis + age.toMillis()))
                .append(stream, record);
        origin.ifPresent(made -> {
            String ofStep = streamOfStep(made.step());
            var expiry = new Expiry(nowMillis + age.toMillis() + FINGERPRINT_GRACE.toMillis());
            RecordJournal.setHeader(change.delete(ofStep), ofStep, expiry);
            RecordJournal.append(change, ofStep, made.fingerprint());
        });
        var _ = RecordJournal.of(storage).write(change);
    }

    static void deleteExpired(RecordJournal journal, long nowMillis) {
        journal.forEach(Streams.CACHE.of(), stream -> {
            Header<Expiry> header = Header.of(stream, Expiry.class);
            if (header.value().orElseThrow().expiresMillis() < nowMillis)
                journal.commit(header.delete(new Transaction()));
        });
    }
}
