package io.mobula.notification.lineage.exec;

import io.mobula.api.spi.Journal;
import io.mobula.run.RunClient;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.StreamChanges;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the feed and the logs of all runs, and gives their events in batches. All that it remembers can be read from
 * the journal again. Methods block.
 */
final class UnsentEvents {
    /** A crash repeats about this many events. */
    private static final int BATCH_EVENTS = 200;

    private static final int MAX_RUNS_PER_BATCH = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(UnsentEvents.class);

    /**
     * Events, with the progress to store when they are sent.
     *
     * @param marks see {@link LineageStore#update}
     */
    record Batch(List<LineageEvent> events, Map<String, Optional<RunMark>> marks, long position) {}

    private final RunClient client;
    private final RecordJournal journal;
    private final Map<String, RunFollower> followers = new HashMap<>();

    /** The runs that have changed between {@link #position} and {@link #searchedUpTo}, with their changes in the feed. */
    private final LinkedHashMap<String, List<RunFeed.Event>> changed = new LinkedHashMap<>();

    private @Nullable RunFollower unfinished;
    private long position;
    private long searchedUpTo;

    UnsentEvents(RunClient client, RecordJournal journal, long position) {
        this.client = client;
        this.journal = journal;
        this.position = position;
        this.searchedUpTo = position;
    }

    long searchedUpTo() {
        return searchedUpTo;
    }

    /** Empty if no run has changed. */
    Optional<Batch> next() {
        if (changed.isEmpty()) search();
        if (changed.isEmpty()) return Optional.empty();
        var events = new ArrayList<LineageEvent>();
        var marks = new LinkedHashMap<String, Optional<RunMark>>();
        while (!changed.isEmpty() && events.size() < BATCH_EVENTS && marks.size() < MAX_RUNS_PER_BATCH) {
            var run = changed.firstEntry();
            if (read(run.getKey(), run.getValue(), events, marks)) changed.remove(run.getKey());
        }
        return Optional.of(new Batch(events, marks, changed.isEmpty() ? searchedUpTo : position));
    }

    /** The logs come first, so that the feed covers at least the same transactions. */
    private void search() {
        position = searchedUpTo;
        StreamChanges logs = StreamChanges.since(journal, Streams.EVENTS.of(), position);
        RunFeed.Page feed = new RunFeed(journal).after(position, Optional.empty());
        if (feed.mayLackEnds(position, (_, _) -> true))
            LOG.warn(
                    "OpenLineage is behind the oldest entry of the feed of runs, and misses runs that were deleted since");
        searchedUpTo = logs.upTo();
        for (RunFeed.Event change : feed.events())
            if (change.transaction() <= searchedUpTo)
                changed.computeIfAbsent(change.run().id(), _ -> new ArrayList<>())
                        .add(change);
        for (Journal.Stream log : logs.changed()) changed.putIfAbsent(Streams.lastPart(log), List.of());
    }

    /** Returns whether the run has no more events. */
    private boolean read(
            String id, List<RunFeed.Event> changes, List<LineageEvent> events, Map<String, Optional<RunMark>> marks) {
        RunFollower follower = unfinished;
        if (follower == null) {
            follower = follower(id, changes).orElse(null);
            if (follower == null) return true;
            changes.forEach(follower::expect);
        }
        boolean isDone = follower.read(events, BATCH_EVENTS);
        unfinished = isDone ? null : follower;
        RunMark mark = follower.mark();
        boolean isDeleted = isDone && changes.stream().anyMatch(RunFeed.Event::isDeletion);
        marks.put(id, isDeleted ? Optional.empty() : Optional.of(mark));
        if (isDeleted || (isDone && mark.started() == mark.ended())) followers.remove(id);
        return isDone;
    }

    /** Empty if the run was deleted after the search. The next search finds that. */
    private Optional<RunFollower> follower(String id, List<RunFeed.Event> changes) {
        if (followers.containsKey(id)) return Optional.of(followers.get(id));
        return changes.stream()
                .findFirst()
                .map(RunFeed.Event::run)
                .or(() -> new RunStore(journal).find(id).map(RunStore.Stored::summary))
                .map(run -> followers.computeIfAbsent(id, _ -> new RunFollower(client, journal, run, position)));
    }
}
