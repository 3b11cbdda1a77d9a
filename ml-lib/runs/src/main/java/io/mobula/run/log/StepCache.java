package io.mobula.run.log;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Results of steps by a key, shared by all runs and programs of a journal. */
public record StepCache(RunStorage storage) {
    /** The result of a step, and the artifacts that the step has saved and read. */
    public record Entry(@Field(1) Value value, @Field(2) List<ArtifactUse> artifacts) {}

    /** The only record of a key's stream. */
    @StoredRecord(24)
    public record Result(
            @Field(1) long madeMillis, @Field(2) Entry entry) {}

    /** The header of a key's stream. */
    @StoredRecord(25)
    public record Expiry(@Field(1) long expiresMillis) {}

    /** The entry, if it is not older than {@code age} and its files exist. */
    public Optional<Entry> find(String key, Duration age, long nowMillis) {
        return RecordJournal.of(storage)
                .monotonic()
                .record(Streams.CACHE.of(key), 0, Result.class)
                .filter(result -> nowMillis - result.madeMillis() <= age.toMillis())
                .map(Result::entry)
                .filter(entry -> entry.value().saved().files().isEmpty()
                        || storage.claim(entry.value().saved()));
    }

    /** Stores a value without waiting. If that fails, the step only runs again the next time. */
    public void put(String key, Entry entry, Duration age, long nowMillis) {
        byte[] record = RecordCodec.bytes(new Result(nowMillis, entry));
        if (record.length > Transaction.MOST_BYTES / 2) return;
        String stream = Streams.CACHE.of(key);
        var change = new Transaction()
                .delete(stream)
                .keep(stream, entry.value().saved().files());
        RecordJournal.setHeader(change, stream, new Expiry(nowMillis + age.toMillis()))
                .append(stream, record);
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
