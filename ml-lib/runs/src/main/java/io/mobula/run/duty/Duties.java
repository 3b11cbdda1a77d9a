package io.mobula.run.duty;

import io.mobula.api.spi.Journal;
import io.mobula.run.LostRuns;
import io.mobula.run.RunClient;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.StreamChanges;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wakes the workers of some duties when their streams change, when the feed has events for them, and at their times. */
public final class Duties implements AutoCloseable {
    /** The pause after each read. Changes that come meanwhile share the next one. */
    private static final long BATCH_MILLIS = 20;

    private static final long RETRY_MILLIS = 1_000;
    private static final Map<RunClient, Duties> OF_PROGRAM = new ConcurrentHashMap<>();
    private static final Logger LOG = LoggerFactory.getLogger(Duties.class);

    private final RunClient client;
    private final RecordJournal journal;
    private final WorkerTable workers;
    private final Set<String> kinds = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    private Duties(RunClient client) {
        this.client = client;
        this.journal = client.journal().monotonic();
        this.workers = new WorkerTable(client::now);
    }

    /** Works until it is closed, or the client's session ends. */
    public static Duties start(RunClient client, List<Duty> all) {
        var duties = new Duties(client);
        client.storage().beforeClose(duties::close);
        duties.add(all);
        LostRuns.watch(client.storage());
        Threads.start(() -> duties.follow(Streams.RUN, duties::readFeed));
        Threads.start(duties.workers::followClock);
        return duties;
    }

    /** Makes an embedded program do this duty for as long as it runs. Does nothing on a cluster. */
    public static void startIfEmbedded(RunClient client, Duty duty) {
        if (!client.storage().isEmbedded()) return;
        OF_PROGRAM.computeIfAbsent(client, _ -> start(client, List.of())).add(List.of(duty));
    }

    /** These duties share one thread and its reads, because the change of any item wakes all who follow the folder. */
    private void add(List<Duty> duties) {
        var added = new ArrayList<Duty>();
        for (Duty duty : duties) if (kinds.add(duty.kind())) added.add(duty);
        if (added.isEmpty()) return;
        var streams = new HashSet<String>();
        Threads.start(() -> follow(Streams.DUTY, cursor -> readItems(added, streams, cursor)));
    }

    public boolean isClosed() {
        return closed;
    }

    /** @param read handles the changes after a cursor, and returns the next cursor */
    private void follow(Streams folder, LongUnaryOperator read) {
        String warned = "";
        for (long cursor = Journal.ABSENT; !closed; ) {
            try {
                cursor = read.applyAsLong(cursor);
                warned = "";
                Threads.pause(BATCH_MILLIS);
                journal.changedIn(folder.of(), cursor).join();
            } catch (RuntimeException failure) {
                if (!closed && !failure.toString().equals(warned))
                    LOG.warn("Triggers and notifications cannot read the journal: {}", failure.toString());
                warned = failure.toString();
                Threads.pause(RETRY_MILLIS);
            }
        }
    }

    /** @param streams the known items, also those of other duties */
    private long readItems(List<Duty> duties, Set<String> streams, long cursor) {
        String prefix = Streams.DUTY.of();
        StreamChanges changes = StreamChanges.since(journal, prefix, cursor);
        for (Journal.Stream stream : changes.changed()) {
            String item = stream.name();
            streams.add(item);
            for (Duty duty : duties)
                duty.nameIn(item)
                        .ifPresent(name ->
                                workers.changed(item, () -> duty.workers().apply(client, name)));
        }
        if (changes.streams() < streams.size()) {
            var deleted = new HashSet<>(streams);
            journal.forEach(prefix, stream -> deleted.remove(stream.name()));
            for (String item : deleted)
                if (duties.stream().anyMatch(duty -> duty.nameIn(item).isPresent())) workers.remove(item);
            streams.removeAll(deleted);
        }
        return changes.upTo();
    }

    private long readFeed(long cursor) {
        var feed = new RunFeed(journal);
        if (!workers.watchesRuns()) {
            if (!workers.awaitWatcher()) return cursor;
            // The workers read the events before this point with their own cursors.
            long present = feed.present();
            workers.wakeWatchers();
            return present;
        }
        RunFeed.Page page = feed.after(cursor, Optional.empty());
        workers.runsChanged(page.events().stream()
                .map(event -> event.run().identity().workflow())
                .collect(Collectors.toSet()));
        return page.cursor();
    }

    @Override
    public void close() {
        closed = true;
        workers.close();
        OF_PROGRAM.remove(client, this);
    }
}
