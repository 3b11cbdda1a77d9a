package io.mobula.controlapi.backup;

import io.mobula.access.NamedToken;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.Counter;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.log.TriggerStore;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a restored cluster from repeating what the saved one did after its backup: it skips the numbers that later runs
 * may have had, and pauses the triggers. It also drops the ids of the journals, so that a prune spares the saved cluster's
 * snapshots.
 */
final class RestoredRecords {
    /** A round number, so that an id still shows how many runs came before. */
    static final long SKIPPED_RUN_NUMBERS = 1_000_000;

    private final boolean pausesTriggers;
    private final Set<String> counters = new HashSet<>();
    private final Set<String> validTokens = new TreeSet<>();
    private int pausedTriggers;

    RestoredRecords(boolean pausesTriggers) {
        this.pausesTriggers = pausesTriggers;
    }

    /** The sorted names of the tokens that work in the restored cluster. Any may have been revoked after the backup. */
    List<String> validTokens() {
        return List.copyOf(validTokens);
    }

    int pausedTriggers() {
        return pausedTriggers;
    }

    /** Needs the streams in the order of their names, in which a workflow's counter comes before its registration. */
    Transaction amend(Journal.Stream stream) {
        NamedToken.of(stream)
                .filter(token -> !token.isExpired(Instant.now()))
                .ifPresent(token -> validTokens.add(token.name()));
        var change = new Transaction();
        String project = ProjectJournal.ownerOf(stream.name())
                .map(ProjectJournal::prefix)
                .orElse(null);
        if (project == null) return change;
        String name = stream.name().substring(project.length());
        if (name.startsWith(Streams.NUMBER.of()))
            skip(change, stream.name(), Counter.last(Header.of(stream, Counter.class)));
        else if (name.equals(Streams.JOURNAL_ID)) change.delete(stream.name());
        else if (name.startsWith(Streams.WORKFLOW.of()))
            skip(change, project + Streams.NUMBER.of(Streams.lastPart(stream)), 0);
        else if (pausesTriggers
                && name.startsWith(Duty.stream(TriggerStore.KIND, ""))
                && TriggerStore.pause(change, stream)) pausedTriggers++;
        return change;
    }

    private void skip(Transaction change, String counter, long last) {
        if (counters.add(counter)) RecordJournal.setHeader(change, counter, new Counter(last + SKIPPED_RUN_NUMBERS));
    }
}
