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
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a restored cluster from repeating what the saved one did after its backup: it skips the numbers that later runs
 * may have had, and pauses the triggers. It also ends the named tokens, because any of them may have been revoked since.
 */
final class RestoredRecords {
    /** A round number, so that an id still shows how many runs came before. */
    static final long SKIPPED_RUN_NUMBERS = 1_000_000;

    /** The parts that the user wants to stay as they were saved. */
    enum Kept {
        TRIGGERS,
        TOKENS
    }

    private final Set<Kept> kept;
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final Set<String> endedTokens = new TreeSet<>();
    private final Set<String> counters = new HashSet<>();
    private int pausedTriggers;

    RestoredRecords(Set<Kept> kept) {
        this.kept = kept;
    }

    /** The sorted names of the tokens that were valid, and have expired with the restore. */
    List<String> endedTokens() {
        return List.copyOf(endedTokens);
    }

    int pausedTriggers() {
        return pausedTriggers;
    }

    /** Needs the streams in the order of their names, in which a workflow's counter comes before its registration. */
    Transaction amend(Journal.Stream stream) {
        Optional<NamedToken> token = NamedToken.of(stream).filter(saved -> !saved.isExpired(now));
        if (token.isPresent() && !kept.contains(Kept.TOKENS)) {
            endedTokens.add(token.get().name());
            return token.get().expiry(now);
        }
        var change = new Transaction();
        String project = ProjectJournal.ownerOf(stream.name())
                .map(ProjectJournal::prefix)
                .orElse(null);
        if (project == null) return change;
        String name = stream.name().substring(project.length());
        if (name.startsWith(Streams.NUMBER.of()))
            skip(change, stream.name(), Counter.last(Header.of(stream, Counter.class)));
        else if (name.startsWith(Streams.WORKFLOW.of()))
            skip(change, project + Streams.NUMBER.of(Streams.lastPart(stream)), 0);
        else if (!kept.contains(Kept.TRIGGERS)
                && name.startsWith(Duty.stream(TriggerStore.KIND, ""))
                && TriggerStore.pause(change, stream)) pausedTriggers++;
        return change;
    }

    private void skip(Transaction change, String counter, long last) {
        if (counters.add(counter)) RecordJournal.setHeader(change, counter, new Counter(last + SKIPPED_RUN_NUMBERS));
    }
}
