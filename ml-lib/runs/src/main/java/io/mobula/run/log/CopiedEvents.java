package io.mobula.run.log;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives a new run the events of an ended one. They may exceed a transaction, so the transaction that starts the run only names
 * them as saved values. Any process can then move them into the run's log, and the decider does so before it reads that log.
 */
public record CopiedEvents(RunStore store, RunStorage storage) {
    private static final int RECORD_BYTES = 512 << 10;

    /**
     * The events of a run.
     *
     * @param files the files of its results
     */
    public record Saved(List<Value> records, Set<SavedValue.File> files) {
        /** The transaction must expect the old run unchanged, because only that run keeps the files until then. */
        public void giveTo(String run, Transaction change) {
            change.keep(Streams.EVENTS.of(run), files);
            for (Value record : records)
                RecordJournal.append(change, pending(run), record)
                        .keep(pending(run), record.saved().files());
        }
    }

    public Saved save(String run) {
        var saved = new Saved(new ArrayList<>(), new LinkedHashSet<>());
        var events = new ArrayList<RunEvent>();
        var sizeBytes = new AtomicLong();
        Runnable flush = () -> {
            byte[] record = RecordCodec.bytes(new EventBatch(events));
            saved.records().add(new Value(storage.save(record, "the steps of " + run), false));
            events.clear();
            sizeBytes.set(0);
        };
        store.events(run, 0, event -> {
            if (sizeBytes.get() >= RECORD_BYTES) flush.run();
            events.add(event);
            sizeBytes.addAndGet(RecordCodec.bytes(EventBatch.of(event)).length);
            saved.files().addAll(event.files());
        });
        flush.run();
        return saved;
    }

    /** Moves the records that are left into the log of the run. Several processes may do so at once. */
    public void finish(String run) {
        String log = Streams.EVENTS.of(run);
        while (true) {
            Optional<Journal.Stream> pending = store.journal().find(pending(run));
            if (pending.isEmpty()) return;
            Optional<Journal.Stream> events = store.journal().find(log);
            long next = events.isPresent() ? events.get().records() : 0;
            Optional<Value> left = store.journal().record(pending(run), next, Value.class);
            Transaction change = RecordJournal.expectUnchanged(new Transaction(), pending.get());
            if (events.isPresent()) RecordJournal.expectUnchanged(change, events.get());
            else Header.absent(log).expect(change);
            store.journal().commit(left.isEmpty() ? change.delete(pending(run)) : change.append(log, load(left.get())));
        }
    }

    private byte[] load(Value record) {
        return (byte[]) Objects.requireNonNull(storage.load(record.saved(), ClassLoader.getPlatformClassLoader()));
    }

    private static String pending(String run) {
        return Streams.DATA.of(run, "copied-events");
    }
}
