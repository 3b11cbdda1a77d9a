package io.mobula.session.keys;

import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.journal.Erasure;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Rewrites a shard's records and files a day after a key was deleted, so that they no longer have its bytes (KEY-16).
 *
 * <p>Thread safety: any thread.
 */
final class DeletedKeys {
    private static final Logger LOG = LazyLogger.of(DeletedKeys.class);
    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();
    private static final Duration MAX_COMMIT = Duration.ofMinutes(10);
    private static final byte[] NO_VALUE = {};

    /** A rewrite needs room for a second copy of its shard, so a process does one at a time. */
    private static final AtomicBoolean IS_REWRITING = new AtomicBoolean();

    private final GroupName group;
    private final ShardCommits commits;

    DeletedKeys(GroupName group, ShardCommits commits) {
        this.group = group;
        this.commits = commits;
    }

    /** The deletions of one hour share a mark. */
    static void addMark(long millis, Changes changes) {
        changes.put(KeyEntries.deletionMark(millis - millis % HOUR_MILLIS), NO_VALUE);
    }

    /** Starts a rewrite on another thread, if one is due. */
    void tend() {
        long dueMillis = System.currentTimeMillis() - Erasure.INTERVAL.toMillis();
        boolean isDue = marks().limit(1).anyMatch(mark -> KeyEntries.numberIn(mark.name()) <= dueMillis);
        if (isDue && IS_REWRITING.compareAndSet(false, true))
            Threads.daemon("mobula-erase").start(() -> rewrite(KeyEntries.deletionMark(dueMillis + HOUR_MILLIS)));
    }

    private Stream<Entry> marks() {
        return commits.store().withPrefix(KeyEntries.DELETION_MARKS);
    }

    /** @param retry the mark for the next attempt. It is saved first, because a rewrite without room ends the shard's life */
    private void rewrite(byte[] retry) {
        try {
            commits.change(changes -> {
                marks().forEach(mark -> changes.remove(mark.name()));
                changes.put(retry, NO_VALUE);
            });
            commit();
            commits.replaceRecordsNext();
            commit();
            commits.store().mergeAll();
            commits.removeLater(retry);
            commit();
        } catch (InterruptedException | RuntimeException failure) {
            if (!commits.isClosed())
                LOG.warn(
                        "Could not erase the deleted keys of the {}: {}. Trying again in an hour",
                        group,
                        failure.toString());
        } finally {
            IS_REWRITING.set(false);
        }
    }

    private void commit() {
        commits.add(new Changes())
                .orTimeout(MAX_COMMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
