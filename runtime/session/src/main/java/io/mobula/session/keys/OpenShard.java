package io.mobula.session.keys;

import io.mobula.entries.EntryLog;
import io.mobula.entries.EntryStore;
import io.mobula.entries.proto.FailedWorkProto;
import io.mobula.system.LazyLogger;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/** The parts of a shard that exist once it owns its entries. Thread safety: any thread. */
final class OpenShard {
    private static final Logger LOG = LazyLogger.of(OpenShard.class);

    final Definition definition;
    final ShardCommits commits;
    final SavedAnswers answers;
    final Retries retries;
    final ShardTimers timers;
    final Outbox outbox;
    final Receipts receipts;
    final CrashMarks crashes;
    private final DeletedKeys deleted;
    private final KeyShard shard;
    private final AtomicBoolean isSending = new AtomicBoolean();

    OpenShard(KeyShard shard, Definition definition, EntryLog log) {
        this.shard = shard;
        this.definition = definition;
        commits = new ShardCommits(log, shard::abort);
        answers = new SavedAnswers(log.store(), shard.callers(), commits::removeLater);
        retries = new Retries(shard, commits, definition.maxAttempts());
        timers = new ShardTimers(shard, log.store(), retries);
        outbox = new Outbox(shard, commits, retries);
        receipts = new Receipts(shard, commits);
        crashes = new CrashMarks(shard, commits);
        deleted = new DeletedKeys(definition.group(), commits);
    }

    EntryStore store() {
        return commits.store();
    }

    /** Drops entries that nobody will ask for, and sends the work that is due on another thread. */
    void tend() {
        answers.dropThoseOf(shard.life().isDead());
        receipts.removeExpired();
        if (!shard.isLeaving()) deleted.tend();
        boolean hasWork = !shard.isLeaving() && (outbox.hasDueWork() || !retries.isEmpty());
        if (hasWork && isSending.compareAndSet(false, true)) Outbox.THREADS.execute(this::sendDue);
    }

    private void sendDue() {
        try {
            for (FailedWorkProto work : retries.takeDue()) {
                if (work.hasTimer()) timers.send(Failures.timerOf(work));
                else outbox.repeat(work.getSend());
            }
            outbox.sendDue();
        } catch (RuntimeException failure) {
            LOG.debug("Could not look after the sends and timers of the {}", shard.group(), failure);
        } finally {
            isSending.set(false);
        }
    }

    void close() {
        commits.close();
        timers.close();
    }
}
