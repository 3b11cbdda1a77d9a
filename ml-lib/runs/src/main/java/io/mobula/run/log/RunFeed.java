package io.mobula.run.log;

import io.mobula.api.error.ObjectStoreFullException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * The changes of all runs, in the order of their transactions. A follower's cursor is the number of a transaction.
 *
 * <p>The newest change of a run is its summary. An end and a deletion also get an entry, in the same transaction, which
 * outlives the summary. So a follower sees every end; of other changes that follow each other it may see only the last.
 * Each entry is a stream of its own, so writers never compete.
 *
 * <p>Cost: two reads, which are linear in the number of new events. Methods block.
 */
public record RunFeed(RecordJournal journal) {
    private static final int DEFAULT_ENTRIES = 50_000;
    private static final int MIN_ENTRIES = 500;
    private static final int MAX_ENTRIES = 1_000_000;
    private static final String SETTING = Streams.SETTING.of("feed-entries");

    private static final int DELETES_PER_COMMIT = 5_000;
    /** The entry of a deletion leaves out a larger cause. Those of times and of ended runs are far smaller. */
    private static final int MAX_CAUSE_BYTES = 2_048;

    private static final String DELETED = "deleted";
    private static final String DROPPED = "dropped";

    /** @param run the summary after the change; for a deletion, the last one that the run had */
    public record Event(long transaction, RunSummary run, boolean isDeletion) {
        public boolean isEnd() {
            return !isDeletion && run.state().hasEnded();
        }
    }

    /** The newest end of one workflow and state whose entry {@link #trim} has deleted. */
    @StoredRecord(8)
    public record Dropped(
            @Field(1) long transaction,
            @Field(2) String workflow,
            @Field(3) RunSummary.State state,
            @Field(4) long endedMillis) {}

    /** The number of entries that the feed keeps. */
    @StoredRecord(9)
    record Limit(@Field(1) int entries) {}

    /**
     * The events after a cursor.
     *
     * @param cursor the cursor for the next read
     * @param storedRuns the number of runs in the journal, if all workflows were read. It shows deletions without an entry
     */
    public record Page(List<Event> events, long cursor, int storedRuns, List<Dropped> dropped) {
        /**
         * Whether the feed has dropped a wanted end that came after the position. The page still has that end, unless its
         * run has been retried or deleted.
         */
        public boolean mayLackEnds(long position, BiPredicate<String, RunSummary.State> wanted) {
            return dropped.stream()
                    .anyMatch(end -> end.transaction() > position && wanted.test(end.workflow(), end.state()));
        }
    }

    /** Adds the entry for the end of a run to the transaction that ends it. */
    public static void addEnd(Transaction change, RunSummary run) {
        String unique = Long.toHexString(ThreadLocalRandom.current().nextLong());
        change.setHeader(Streams.FEED.of(run.id(), unique), RecordCodec.bytes(run));
    }

    /** Adds the entry for the deletion of a run, with the scheduled time and the cause that dependent runs inherit. */
    static void addDeletion(Transaction change, RunSummary run, Optional<RunCommand.Start> start) {
        String stream = Streams.FEED.of(run.id(), DELETED);
        change.delete(stream).setHeader(stream, RecordCodec.bytes(run.withNote("")));
        start.ifPresent(whole -> {
            var saved = whole.cause().saved();
            Value cause =
                    saved.files().isEmpty() && saved.bytes().length <= MAX_CAUSE_BYTES ? whole.cause() : Value.NOTHING;
            var part = new RunCommand.Start(Value.NOTHING, whole.scheduledForMillis(), "", Optional.empty(), cause);
            change.append(stream, RecordCodec.bytes(part));
        });
    }

    /** The cursor that has all events so far behind it. */
    public long present() {
        return StreamChanges.lastTransaction(journal);
    }

    /** Completes when there may be events after the cursor, and also after some seconds without any. */
    public CompletableFuture<Void> changed(long cursor) {
        return journal.changedIn(Streams.RUN.of(), cursor);
    }

    /** @param workflow empty for all workflows */
    public Page after(long cursor, Optional<String> workflow) {
        // The summaries come first: an end that is replaced before they are read has its entry by then.
        StreamChanges summaries = StreamChanges.since(journal, Streams.RUN.ofWorkflow(workflow), cursor);
        StreamChanges entries = StreamChanges.since(journal.monotonic(), Streams.FEED.ofWorkflow(workflow), cursor);
        var all = new LinkedHashSet<Event>(); // an end is in both, until its run changes again
        var dropped = new ArrayList<Dropped>();
        for (Journal.Stream entry : entries.changed()) {
            if (isDropMark(entry)) dropped.add(RecordCodec.read(entry.header(), Dropped.class));
            else if (entry.version() <= summaries.upTo()) all.add(event(entry));
        }
        summaries.changed().forEach(summary -> all.add(event(summary)));
        // Workflows with longer names share the prefix.
        all.removeIf(event -> workflow.isPresent()
                && !workflow.get().equals(event.run().identity().workflow()));
        return new Page(inOrder(all), summaries.upTo(), summaries.streams(), dropped);
    }

    /** The state of a run's last end, also if it was deleted since. Empty if the feed has none. */
    public Optional<RunSummary.State> lastEnd(String id) {
        return entries(id)
                .map(entry -> entry.run().state())
                .filter(RunSummary.State::hasEnded)
                .reduce((_, later) -> later);
    }

    /** The ends of a run that the feed has, the oldest first. */
    public List<Event> ends(String id) {
        return entries(id).filter(Event::isEnd).toList();
    }

    private Stream<Event> entries(String id) {
        return journal.listAll(Streams.FEED.of(id, "")).stream()
                .sorted(Comparator.comparingLong(Journal.Stream::version))
                .map(RunFeed::event);
    }

    /** The start of a run. That of a deleted run has no input. */
    public Optional<RunCommand.Start> start(String id) {
        return startIn(Streams.COMMANDS.of(id)).or(() -> startIn(Streams.FEED.of(id, DELETED)));
    }

    private Optional<RunCommand.Start> startIn(String stream) {
        return journal.record(stream, 0, RunCommand.class)
                .filter(RunCommand.Start.class::isInstance)
                .map(RunCommand.Start.class::cast);
    }

    /** Sets the number of entries that {@link #trim()} keeps in all processes. */
    public void keep(int entries) {
        if (entries < MIN_ENTRIES || entries > MAX_ENTRIES)
            throw new IllegalArgumentException(
                    "The feed of runs cannot keep %,d events. Choose a number from %,d to %,d"
                            .formatted(entries, MIN_ENTRIES, MAX_ENTRIES));
        journal.commit(RecordJournal.setHeader(new Transaction(), SETTING, new Limit(entries)));
        trim(entries);
    }

    /** Deletes the oldest entries once there are a tenth too many. */
    public void trim() {
        trim(journal.header(SETTING, Limit.class).value().map(Limit::entries).orElse(DEFAULT_ENTRIES));
    }

    /** Like {@link #trim()}, with another limit. */
    public void trim(int kept) {
        if (StreamChanges.since(journal, Streams.FEED.of(), Long.MAX_VALUE).streams() <= kept + kept / 10) return;
        List<Journal.Stream> all = journal.listAll(Streams.FEED.of());
        List<Journal.Stream> oldest = all.stream()
                .filter(entry -> !isDropMark(entry))
                .sorted(Comparator.comparingLong(Journal.Stream::version))
                .limit(Math.max(0, all.size() - kept))
                .toList();
        try {
            for (int from = 0; from < oldest.size(); from += DELETES_PER_COMMIT)
                if (!drop(oldest.subList(from, Math.min(oldest.size(), from + DELETES_PER_COMMIT)))) return;
        } catch (ObjectStoreFullException full) {
            // The marks cannot be written, but the feed cannot grow either.
        }
    }

    /** Returns false if another process has been faster. */
    private boolean drop(List<Journal.Stream> entries) {
        var change = RecordJournal.expectUnchanged(new Transaction(), entries.getFirst());
        var marks = new LinkedHashSet<String>();
        for (Journal.Stream entry : entries.reversed()) {
            change.delete(entry.name());
            Event event = event(entry);
            var end = new Dropped(
                    entry.version(),
                    event.run().identity().workflow(),
                    event.run().state(),
                    event.run().changedMillis());
            String mark = Streams.FEED.of(end.workflow() + "-" + end.state(), DROPPED);
            if (event.isEnd() && marks.add(mark)) RecordJournal.setHeader(change, mark, end);
        }
        return journal.commit(change).isPresent();
    }

    /** Whether the stream is no entry, but the mark of a dropped one. */
    public static boolean isDropMark(Journal.Stream entry) {
        return Streams.lastPart(entry).equals(DROPPED);
    }

    private static Event event(Journal.Stream stream) {
        return new Event(
                stream.version(),
                RecordCodec.read(stream.header(), RunSummary.class),
                Streams.lastPart(stream).equals(DELETED));
    }

    private static List<Event> inOrder(LinkedHashSet<Event> events) {
        return events.stream()
                .sorted(Comparator.comparingLong(Event::transaction))
                .toList();
    }
}
