package io.mobula.run.exec;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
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
    record Stored(Header<PoolShares> header, PoolShares living) {
        PoolShares written() {
            return header.value().orElse(PoolShares.UNUSED);
        }

        long version() {
            return header.version();
        }
    }

    Stored read(String name) {
        return stored(PoolShares.of(journal(), name));
    }

    /** The pools with shares of this program, or of one that has ended. */
    List<String> poolsToCorrect() {
        var names = new ArrayList<String>();
        for (Header<PoolShares> header : journal().headers(Streams.POOL.of(), PoolShares.class)) {
            Stored pool = stored(header);
            if (pool.written().programs().contains(program) || !pool.living().equals(pool.written()))
                names.add(header.stream().substring(Streams.POOL.of().length()));
        }
        return names;
    }

    /** Returns false if the pool has changed since it was read, or if the decider was replaced. */
    boolean write(Stored pool, PoolShares next) {

        Transaction change = new Transaction().expect(Streams.DECIDER.of(program), token);
        // A program on a cluster may have come back since it was found ended.
        for (String other : pool.written().programs())
            if (!storage.isEmbedded() && !pool.living().programs().contains(other))
                change.expect(Streams.DECIDER.of(other), Journal.ABSENT);
        if (next.equals(PoolShares.UNUSED)) pool.header().delete(change);
        else pool.header().replace(change, next);
        return journal().commit(change).isPresent();
    }

    boolean hasCurrentToken() {
        return journal().version(Streams.DECIDER.of(program)) == token;
    }

    /** Completes when the pool should be read again. */
    CompletableFuture<Void> changed(Stored pool) {
        CompletableFuture<Void> changed = journal().changed(pool.header().stream(), pool.version());
        return storage.isEmbedded() && pool.living().programs().size() > 1
                ? changed.completeOnTimeout(null, EMBEDDED_POLL_MILLIS, TimeUnit.MILLISECONDS)
                : changed;
    }

    private Stored stored(Header<PoolShares> header) {
        PoolShares written = header.value().orElse(PoolShares.UNUSED);
        PoolShares living = written;
        for (String other : written.programs())
            if (hasEnded(other)) living = living.dequeued(other).withSlots(other, 0);
        return new Stored(header, living);
    }

    /** On a cluster, a program without the stream of a decider has no live run (STEP-7). */
    private boolean hasEnded(String other) {
        if (other.equals(program)) return false;
        return storage.isEmbedded()
                ? !storage.isOpen(other)
                : journal().version(Streams.DECIDER.of(other)) == Journal.ABSENT;
    }

    private RecordJournal journal() {
        return RecordJournal.of(storage);
    }
}
