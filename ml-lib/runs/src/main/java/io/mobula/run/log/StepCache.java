package io.mobula.run.log;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Results of steps by a key, shared by all runs and programs of a journal. */
public record StepCache(RunStorage storage) {
    /** The result of a step, and the artifacts that the step has saved and read. */
    public record Entry(Value value, List<ArtifactUse> artifacts) {}

    /** The entry, if it is not older than {@code age} and its files exist. */
    public Optional<Entry> find(String key, Duration age, long nowMillis) {
        for (byte[] record : RecordJournal.of(storage).monotonic().read(Streams.CACHE.of(key), 0)) {
            var in = new RecordReader(record);
            boolean fresh = nowMillis - in.number() <= age.toMillis();
            Value value = in.value();
            if (fresh && (value.saved().files().isEmpty() || storage.claim(value.saved())))
                return Optional.of(new Entry(value, in.hasMore() ? in.list(ArtifactUse::read) : List.of()));
        }
        return Optional.empty();
    }

    /** Stores a value without waiting. If that fails, the step only runs again the next time. */
    public void put(String key, Entry entry, Duration age, long nowMillis) {
        Value value = entry.value();
        var record = new RecordWriter().number(nowMillis).value(value).list(entry.artifacts(), ArtifactUse::write);
        if (record.size() > Transaction.MOST_BYTES / 2) return;
        String stream = Streams.CACHE.of(key);
        var change = new Transaction().delete(stream).keep(stream, value.saved().files());
        change.setHeader(
                stream, new RecordWriter().number(nowMillis + age.toMillis()).toBytes());
        change.append(stream, record.toBytes());
        var _ = RecordJournal.of(storage).write(change);
    }

    static boolean hasExpired(Journal.Stream entry, long nowMillis) {
        return new RecordReader(entry.header()).number() < nowMillis;
    }
}
