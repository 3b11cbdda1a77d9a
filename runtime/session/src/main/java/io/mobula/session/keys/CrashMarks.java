package io.mobula.session.keys;

import io.mobula.api.error.ActorUnavailableException;
import io.mobula.api.error.ErrorCode;
import io.mobula.entries.Changes;
import io.mobula.entries.Entry;
import io.mobula.entries.proto.CrashMarkProto;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds the call that crashes the JVM (KEY-13). A call that may have met a crash saves a mark before it runs. If its process
 * dies, the mark stays, and the call is a suspect. Suspects begin one after another, so the next crash names one of them.
 *
 * <p>Thread safety: any thread.
 */
final class CrashMarks {
    /** Sends and timers do not know that they were sent before. Those that arrive this soon after a restart may have been. */
    private static final Duration AFTER_RESTART = Duration.ofSeconds(10);

    /** After this time the next suspect begins, because this one may wait for it. It doubles with each further crash. */
    private static final Duration FIRST_TIME_ALONE = Duration.ofSeconds(5);

    private static final int MAX_DOUBLINGS = 10;

    /** The caller of an older mark has given up. */
    private static final Duration MAX_AGE = Duration.ofDays(1);

    private final KeyShard shard;
    private final ShardCommits commits;
    private final long openedNanos = System.nanoTime();
    private final Map<String, CrashMarkProto> earlier = new ConcurrentHashMap<>();

    /** The keys whose last call was refused. Their next call is a suspect at once, so its crash is blamed on no other. */
    private final Set<String> crashingKeys = ConcurrentHashMap.newKeySet();

    /** Shared by all shards of the process. */
    private final Semaphore alone;

    CrashMarks(KeyShard shard, ShardCommits commits) {
        this.shard = shard;
        this.commits = commits;
        this.alone = shard.process().part(CrashMarks.class, Semaphore.class, () -> new Semaphore(1));
        for (Entry entry : commits.store().withPrefix(KeyEntries.CRASH_MARKS).toList()) {
            CrashMarkProto mark = KeyEntries.parse(CrashMarkProto.parser(), Objects.requireNonNull(entry.value()));
            boolean isOld = System.currentTimeMillis() - mark.getWrittenMillis() > MAX_AGE.toMillis();
            if (isOld || !mark.getVersion().equals(shard.start.version())) commits.removeLater(entry.name());
            else earlier.put(KeyEntries.idIn(entry.name()), mark);
        }
    }

    /** Null for a call that needs none, as nearly all do. */
    @Nullable
    Mark markFor(KeyTurn turn) {
        if (turn.hosted().epoch == 1 || shard.storage().isEmbedded()) return null;
        boolean isSentByShard = turn.isTimer() || turn.isRepeatedSend();
        boolean mayBeRepeat = turn.wasSentBefore()
                || crashingKeys.contains(turn.key())
                || (isSentByShard && turn.arrivedNanos() - openedNanos < AFTER_RESTART.toNanos())
                || (!earlier.isEmpty() && earlier.containsKey(turn.id()));
        return mayBeRepeat ? new Mark(turn) : null;
    }

    /** The mark of one attempt. Close it when the user's code has ended. */
    final class Mark implements AutoCloseable {
        private final KeyTurn turn;
        private final String id;

        /** Guarded by this. */
        private boolean isAlone;

        private int crashes;

        private Mark(KeyTurn turn) {
            this.turn = turn;
            this.id = turn.id();
        }

        /** Blocks until the call may run. Failure: {@code KEY_CALL_CRASHED}. */
        void write() throws InterruptedException, ExecutionException {
            CrashMarkProto last = earlier.remove(id);
            boolean hasCrashed = last != null && shard.storage().hasEnded(last.getProcess());
            if (last != null) crashes = last.getCrashes() + (hasCrashed ? 1 : 0);
            if (hasCrashed && last.getIsAlone()) {
                crashingKeys.add(turn.key());
                throw new ActorUnavailableException(
                        ErrorCode.KEY_CALL_CRASHED,
                        "This call of %s is not run again, because its JVM has died each time that it ran. `mobula logs %s` may show why"
                                .formatted(shard.describe(turn.key()), shard.node()),
                        null);
            }
            if (crashingKeys.remove(turn.key())) crashes = Math.max(crashes, 1);
            if (crashes > 0) awaitBeingAlone();
            save().get();
        }

        private void awaitBeingAlone() throws InterruptedException {
            while (!alone.tryAcquire(100, TimeUnit.MILLISECONDS)) turn.progressed();
            synchronized (this) {
                isAlone = true;
            }
            var _ = shard.process()
                    .timers()
                    .after(FIRST_TIME_ALONE.toNanos() << Math.min(crashes - 1, MAX_DOUBLINGS), this::close);
        }

        private synchronized CompletableFuture<Void> save() {
            CrashMarkProto mark = CrashMarkProto.newBuilder()
                    .setVersion(shard.start.version())
                    .setProcess(shard.storage().process())
                    .setCrashes(crashes)
                    .setIsAlone(isAlone)
                    .setWrittenMillis(System.currentTimeMillis())
                    .build();
            var changes = new Changes();
            changes.put(KeyEntries.crashMark(id), mark.toByteArray());
            return commits.add(changes);
        }

        /** Lets the next suspect begin, once its crash can no longer be blamed on this call. */
        @Override
        public synchronized void close() {
            if (!isAlone) return;
            isAlone = false;
            var _ = save().completeOnTimeout(null, FIRST_TIME_ALONE.toSeconds(), TimeUnit.SECONDS)
                    .whenComplete((_, _) -> alone.release());
        }

        void addRemoval(Changes changes) {
            close();
            changes.remove(KeyEntries.crashMark(id));
        }
    }
}
