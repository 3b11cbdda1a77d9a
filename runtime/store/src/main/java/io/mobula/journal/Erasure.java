package io.mobula.journal;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * A mark in the journal, after which all earlier segments are rewritten without their deleted items (JRN-15). It is the
 * header of a stream, so it reaches each replica and survives a restart.
 *
 * @param logIndex the next index of the replicated log at that time; 0 in a folder
 */
public record Erasure(long millis, long logIndex) {
    public static final Duration INTERVAL = Duration.ofDays(1);
    static final String STREAM = ProjectJournal.CLUSTER_FOLDER + "erasure";

    static Optional<Erasure> lastIn(SegmentStore store) {
        return store.find(STREAM).map(Erasure::of);
    }

    private static Erasure of(Journal.Stream stream) {
        var header = ByteBuffer.wrap(stream.header());
        return new Erasure(header.getLong(), header.getLong());
    }

    /**
     * Whether this mark may follow the last one. It may not if the journal is unchanged.
     *
     * @param firstMillis the time for a journal that has no mark yet
     */
    boolean isDue(SegmentStore store, long firstMillis) {
        if (store.lastTransaction() <= lastTransaction(store)) return false;
        return lastIn(store) // a clock that was wrong may have left a mark in the future
                .map(last -> Math.abs(millis - last.millis) >= INTERVAL.toMillis())
                .orElse(millis >= firstMillis);
    }

    /** The transaction of the last mark. */
    static long lastTransaction(SegmentStore store) {
        return store.find(STREAM).map(Journal.Stream::version).orElse(Journal.ABSENT);
    }

    public Transaction transaction() {
        var header = new Encoder();
        header.putLong(millis);
        header.putLong(logIndex);
        return new Transaction().setHeader(STREAM, header.toBytes());
    }
}
