package io.mobula.control.log;

import io.mobula.journal.Erasure;
import io.mobula.journal.JournalReplica;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The leader's part in erasing what the journal has deleted (JRN-15). Ratis frees a log file or a snapshot only after
 * later entries, which an idle journal does not have. So empty entries follow each {@link Erasure}.
 *
 * <p>Thread safety: one thread.
 */
final class ErasureWriter {
    /** Enough to fill a log file, to pass the entries that stay before a snapshot, and to cause that snapshot. */
    private static final long ENTRIES_TO_REPLACE_LOG = 2 * JournalGroup.SNAPSHOTS.mostEntries();

    private static final int MAX_ENTRIES_AT_ONCE = 500;

    /** The time for followers to rewrite their segments. They need new entries for their snapshots meanwhile. */
    private static final Duration REWRITING = Duration.ofHours(1);

    private static final Duration FIRST_AFTER_START = Duration.ofHours(1);
    private static final byte[] NOTHING = {};

    private final GroupWriter writer;
    private final long firstMillis = System.currentTimeMillis() + FIRST_AFTER_START.toMillis();
    private CompletableFuture<?> written = CompletableFuture.completedFuture(null);

    ErasureWriter(GroupWriter writer) {
        this.writer = writer;
    }

    /** Does not block. What fails is still due at the next check. */
    void check(JournalReplica leader, long nextIndex) {
        if (!written.isDone()) return;
        var now = new Erasure(System.currentTimeMillis(), nextIndex);
        Optional<byte[]> mark = leader.entryIfDue(now, firstMillis);
        Stream<byte[]> entries = mark.map(Stream::of)
                .orElseGet(() -> Stream.generate(() -> NOTHING).limit(emptyEntries(leader, now)));
        written = CompletableFuture.allOf(entries.map(writer::append).toArray(CompletableFuture<?>[]::new));
    }

    private static long emptyEntries(JournalReplica leader, Erasure now) {
        Optional<Erasure> last = leader.lastErasure();
        if (last.isEmpty()) return 0;
        long entriesSince = now.logIndex() - last.get().logIndex(); // negative after the restore of a backup
        if (entriesSince >= 0 && entriesSince < ENTRIES_TO_REPLACE_LOG)
            return Math.min(MAX_ENTRIES_AT_ONCE, ENTRIES_TO_REPLACE_LOG - entriesSince);
        boolean isRecent = Math.abs(now.millis() - last.get().millis()) < REWRITING.toMillis();
        return isRecent || leader.hasReclaimedSinceSnapshot() ? 1 : 0;
    }
}
