package io.mobula.notification.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.host.Threads;
import io.mobula.run.log.StreamChanges;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A cursor over the logs of runs. The events of steps do not change a run's summary, so the feed lacks them. */
final class ChangedLogs {
    /** Changes of logs within this time share one read. */
    private static final long BATCH_MILLIS = 250;

    private final RecordJournal journal;
    private final String prefix;
    private long readUpTo = Journal.ABSENT;
    private CompletableFuture<Void> changed = CompletableFuture.completedFuture(null);

    /** @param workflow empty for all workflows. Those whose names begin with this one are included too */
    ChangedLogs(RecordJournal journal, Optional<String> workflow) {
        this.journal = journal;
        this.prefix = Streams.EVENTS.ofWorkflow(workflow);
    }

    /** Passes the logs that have changed after the last call, and after this transaction. */
    void readAfter(long transaction, Consumer<Journal.Stream> reader) {
        StreamChanges changes = StreamChanges.since(journal, prefix, Math.max(transaction, readUpTo));
        changes.changed().forEach(reader);
        readUpTo = changes.upTo();
        if (changed.isDone())
            changed = journal.changedIn(Streams.EVENTS.of(), readUpTo)
                    .thenRunAsync(() -> Threads.pause(BATCH_MILLIS), Threads::start);
    }

    /** Completes when there may be more to read. */
    CompletableFuture<Void> changed() {
        return changed;
    }
}
