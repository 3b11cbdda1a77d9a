package io.mobula.session.keys;

import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.journal.Erasure;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
    private static final Executor REWRITER = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Threads.daemon("mobula-erase").factory());

    private final GroupName group;
    private final ShardCommits commits;
    private volatile long pausedUntilMillis;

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
        long nowMillis = System.currentTimeMillis();
        long dueMillis = nowMillis - Erasure.INTERVAL.toMillis();
        if (nowMillis < pausedUntilMillis
                || marks().limit(1).noneMatch(mark -> KeyEntries.numberIn(mark.name()) <= dueMillis)) return;
        pausedUntilMillis = nowMillis + HOUR_MILLIS;
        REWRITER.execute(() -> {
            try {
                if (!commits.isClosed()) rewrite(KeyEntries.deletionMark(dueMillis + HOUR_MILLIS));
            } catch (InterruptedException | RuntimeException failure) {
                if (!commits.isClosed())
                    LOG.warn(
                            "Could not erase the deleted keys of the {}: {}. Trying again in an hour",
                            group,
                            failure.toString());
            }
        });
    }

    private Stream<Entry> marks() {
        return commits.store().withPrefix(KeyEntries.DELETION_MARKS);
    }

    /** @param unfinished stands for the present marks meanwhile, so that a further deletion keeps its own */
    private void rewrite(byte[] unfinished) throws InterruptedException {
        commits.store().requireRoomForImage(); // a commit without room would end the shard's life, and fail its calls
        commits.change(changes -> {
            marks().forEach(mark -> changes.remove(mark.name()));
            changes.put(unfinished, NO_VALUE);
        });
        commits.replaceRecordsNext();
        commit();
        commits.store().mergeAll();
        commits.removeLater(unfinished);
        commit();
    }

    private void commit() {
        commits.add(new Changes())
                .orTimeout(MAX_COMMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
