package io.mobula.controlapi.runs;

import io.mobula.api.spi.Journal;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import io.mobula.trigger.log.TriggerStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The summaries of all runs, the newest first. Each request continues to read the feed. Thread safety: any thread. */
final class RunIndex {
    /** Of older runs only the names are kept, and lists leave them out. */
    static final int MOST_RUNS = 250_000;

    private static final Comparator<Row> NEWEST_FIRST = (one, other) -> {
        RunSummary.Identity a = one.summary().identity();
        RunSummary.Identity b = other.summary().identity();
        if (a.startedMillis() != b.startedMillis()) return Long.compare(b.startedMillis(), a.startedMillis());
        return a.number() == b.number() ? a.workflow().compareTo(b.workflow()) : Long.compare(b.number(), a.number());
    };

    /**
     * A run with the values by which it is found.
     *
     * @param words the id, the key and the note in lower case, for searches
     * @param dateMillis the time for which a schedule or a backfill has started the run, or else its start
     */
    record Row(RunSummary summary, String words, long dateMillis) {}

    private final RunFeed feed;
    private final int mostRuns;
    /** The rows by the ids of their runs; null for a run beyond the limit. */
    private final Map<String, @Nullable Row> byId = new HashMap<>();

    private final NavigableSet<Row> newestFirst = new TreeSet<>(NEWEST_FIRST);
    /** A copy of {@link #newestFirst} for readers; null after a change. */
    private @Nullable List<Row> rows;

    private long unreportedDeletions;
    private long cursor = Journal.ABSENT;

    RunIndex(RecordJournal journal, int mostRuns) {
        this.feed = new RunFeed(journal);
        this.mostRuns = mostRuns;
    }

    /** The runs as they are now. */
    synchronized List<Row> current() {
        update();
        if (rows == null) rows = List.copyOf(newestFirst);
        return rows;
    }

    synchronized long unreportedDeletions() {
        return unreportedDeletions;
    }

    private void update() {
        RunFeed.Page page = feed.after(cursor, Optional.empty());
        for (RunFeed.Event event : page.events()) {
            remove(event.run().id());
            if (!event.isDeletion()) add(event.run());
        }
        cursor = page.cursor();
        if (byId.size() > page.storedRuns()) removeUnreported();
    }

    private void add(RunSummary run) {
        Row row = row(run);
        byId.put(run.id(), row);
        newestFirst.add(row);
        if (newestFirst.size() > mostRuns)
            byId.put(newestFirst.removeLast().summary().id(), null);
    }

    private void remove(String id) {
        Row row = byId.remove(id);
        if (row != null) newestFirst.remove(row);
        rows = null;
    }

    /** A deletion has no entry in the feed if the journal was full. */
    private void removeUnreported() {
        var deleted = new HashSet<>(byId.keySet());
        feed.journal().monotonic().forEach(Streams.RUN.of(), stream -> deleted.remove(Streams.lastPart(stream)));
        deleted.forEach(this::remove);
        unreportedDeletions += deleted.size();
    }

    /** Shortens the note, and lets all runs share the names of their workflows and programs. */
    private static Row row(RunSummary run) {
        RunSummary.Identity identity = run.identity();
        String note = ErrorLines.abridge(run.note());
        var small = new RunSummary(
                new RunSummary.Identity(
                        identity.workflow().intern(), identity.number(), identity.key(), identity.startedMillis()),
                run.program().intern(),
                run.state(),
                run.changedMillis(),
                note.isEmpty() ? "" : note,
                run.version());
        return new Row(
                small,
                (run.id() + "\n" + identity.key() + "\n" + note).toLowerCase(Locale.ROOT),
                TriggerStore.timeIn(identity.key()).map(Instant::toEpochMilli).orElse(identity.startedMillis()));
    }
}
