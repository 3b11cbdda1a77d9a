package io.mobula.run.exec;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Reads and writes the shares of pools for one decider. Methods block.
 *
 * @param token the decider's token; a replaced decider can change no pool
 */
public record PoolStore(RunStorage storage, String program, long token) {
    /** The end of an embedded program changes nothing in the journal, so the others look for it at this interval. */
    private static final long EMBEDDED_POLL_MILLIS = 500;

    /**
     * A pool's shares as they were read from the journal.
     *
     * @param living the shares without those of programs that have ended
     */
    record Stored(String name, long version, PoolShares written, PoolShares living) {}

    Stored read(String name) {
        return RecordJournal.of(storage)
                .find(Streams.POOL.of(name))
                .map(this::stored)
                .orElseGet(() -> new Stored(name, Journal.ABSENT, PoolShares.UNUSED, PoolShares.UNUSED));
    }

    /** The pools with shares of this program, or of one that has ended. */
    List<String> poolsToCorrect() {
        var names = new ArrayList<String>();
        store().forEach(Streams.POOL.of(), stream -> {
            Stored pool = stored(stream);
            if (pool.written().programs().contains(program) || !pool.living().equals(pool.written()))
                names.add(pool.name());
        });
        return names;
    }

    /** Returns false if the pool has changed since it was read, or if the decider was replaced. */
    boolean write(Stored pool, PoolShares next) {
        String stream = Streams.POOL.of(pool.name());
        Transaction change =
                new Transaction().expect(Streams.DECIDER.of(program), token).expect(stream, pool.version());
        // A program on a cluster may have come back since it was found ended.
        for (String other : pool.written().programs())
            if (!storage.isEmbedded() && !pool.living().programs().contains(other))
                change.expect(Streams.DECIDER.of(other), Journal.ABSENT);
        return store().commit(
                        next.equals(PoolShares.UNUSED)
                                ? change.delete(stream)
                                : change.setHeader(stream, next.toBytes()))
                .isPresent();
    }

    boolean hasCurrentToken() {
        return store().version(Streams.DECIDER.of(program)) == token;
    }

    /** Completes when the pool should be read again. */
    CompletableFuture<Void> changed(Stored pool) {
        CompletableFuture<Void> changed =
                RecordJournal.of(storage).changed(Streams.POOL.of(pool.name()), pool.version());
        return storage.isEmbedded() && pool.living().programs().size() > 1
                ? changed.completeOnTimeout(null, EMBEDDED_POLL_MILLIS, TimeUnit.MILLISECONDS)
                : changed;
    }

    private Stored stored(Journal.Stream stream) {
        PoolShares written = PoolShares.read(stream.header());
        PoolShares living = written;
        for (String other : written.programs())
            if (hasEnded(other)) living = living.dequeued(other).withSlots(other, 0);
        return new Stored(Streams.lastPart(stream), stream.version(), written, living);
    }

    /** On a cluster, a program without the stream of a decider has no live run (STEP-7). */
    private boolean hasEnded(String other) {
        if (other.equals(program)) return false;
        return storage.isEmbedded()
                ? !storage.isOpen(other)
                : store().version(Streams.DECIDER.of(other)) == Journal.ABSENT;
    }

    private RunStore store() {
        return new RunStore(RecordJournal.of(storage));
    }
}
