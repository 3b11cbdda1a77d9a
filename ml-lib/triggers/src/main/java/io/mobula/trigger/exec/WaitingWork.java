package io.mobula.trigger.exec;

import io.mobula.api.error.ConnectionException;
import io.mobula.run.RunClient;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Values;
import io.mobula.run.view.Words;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.files.ListedFile;
import io.mobula.trigger.files.Listing;
import io.mobula.trigger.log.Source;
import io.mobula.trigger.log.StoredTrigger;
import io.mobula.trigger.log.TriggerState;
import io.mobula.trigger.log.TriggerStore;
import io.mobula.trigger.log.WaitingCauses;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Describes the work that waits for one trigger: its queue, and the files and ends of runs that it holds back. An active
 * trigger without a problem holds nothing back, but a change of its source can drop the files since its last poll.
 */
public record WaitingWork(RunClient client, StoredTrigger trigger) {
    private static final String UNKNOWN_FILES = "the files of its pause, which cannot be listed from here";

    public List<String> all() {
        return describe(trigger.state().waiting().count(), Optional.empty());
    }

    /** The work that {@code Triggers.remove} protects. Whoever removes a schedule wants none of its times any more. */
    public List<String> beyondScheduledTimes() {
        if (!(trigger.definition().source() instanceof Source.Times)) return all();
        var causes =
                new WaitingCauses(client.journal(), new Values(client.storage(), ClassLoader.getPlatformClassLoader()));
        TriggerState.Waiting queue = trigger.state().waiting();
        long others = LongStream.range(queue.first(), queue.end())
                .mapToObj(number -> causes.find(TriggerStore.waitingCause(trigger.name(), number)))
                .flatMap(Optional::stream)
                .filter(cause -> TriggerStore.timeIn(cause.key()).isEmpty())
                .count();
        return describe(others, Optional.empty());
    }

    /** The work that would never run if the trigger got this source and this rule. */
    public List<String> droppedBy(Source next, Overlap overlap) {
        boolean keepsOnlyNewest =
                overlap == Overlap.REPLACE && trigger.definition().overlap() != Overlap.REPLACE;
        return describe(keepsOnlyNewest ? trigger.state().waiting().count() - 1 : 0, Optional.of(next));
    }

    private List<String> describe(long queued, Optional<Source> next) {
        var items = new ArrayList<String>();
        if (queued > 0) items.add(Words.count(queued, "queued cause"));
        Source source = trigger.definition().source();
        boolean holdsBack =
                trigger.state().paused() || !trigger.state().problem().isEmpty();
        if (next.map(Source::subject).equals(Optional.of(source.subject()))) return items;
        long endedRuns = holdsBack && source instanceof Source.RunEnds ends ? count(ends) : 0;
        if (endedRuns > 0) items.add(Words.count(endedRuns, "end of a run", "ends of runs"));
        if (source instanceof Source.NewFiles files && (holdsBack || next.isPresent())) addFiles(items, files, next);
        return items;
    }

    private long count(Source.RunEnds source) {
        return new RunFeed(client.journal())
                .after(trigger.state().position().feedCursor(), Optional.of(source.workflow())).events().stream()
                        .filter(event -> event.isEnd()
                                && source.ends().contains(event.run().state()))
                        .count();
    }

    private void addFiles(List<String> items, Source.NewFiles source, Optional<Source> next) {
        // The trigger's problem tells if the control nodes cannot list the location either. Nothing waits there.
        // An active trigger is not refused on suspicion, because no waiting would end that refusal.
        boolean mayBeElsewhere = !client.storage().isEmbedded()
                && trigger.state().paused()
                && trigger.state().problem().isEmpty();
        try {
            Listing listing = list(source, OptionalLong.empty());
            if (mayBeElsewhere && !source.isInS3() && listing.folders().isEmpty()) {
                items.add(UNKNOWN_FILES);
                return;
            }
            Set<Long> safe = new OldFiles(this::list, source).unrecorded(client.journal(), trigger);
            var stillWatched = new HashSet<String>();
            if (next.orElse(null) instanceof Source.NewFiles kept && kept.hasLocationOf(source))
                list(kept, OptionalLong.empty()).files().forEach(file -> stillWatched.add(file.address()));
            var known = new KnownFiles(client.journal(), trigger.name());
            known.refresh();
            long count = listing.files().stream()
                    .filter(file -> !stillWatched.contains(file.address()))
                    .map(ListedFile::fingerprint)
                    .filter(file -> !safe.contains(file) && !known.contains(file))
                    .count();
            if (count > 0) items.add(Words.count(count, "new file"));
        } catch (IOException | ConnectionException hidden) {
            if (mayBeElsewhere) items.add(UNKNOWN_FILES);
        }
    }

    private Listing list(Source.NewFiles source, OptionalLong movedBeforeMillis) throws IOException {
        return ChangedFiles.list(source, client.storage().secrets(), movedBeforeMillis);
    }
}
