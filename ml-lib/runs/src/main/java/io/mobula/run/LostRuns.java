package io.mobula.run;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.run.host.Threads;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.StreamChanges;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the end of each sweep and training run whose process has died (FEED-5). An unsaved run fails. A saved one has
 * a failure in the feed and is paused, so it does not expire.
 *
 * <p>Every process that follows the feed does this. Each write expects the summary that it replaces, so only one succeeds.
 */
public final class LostRuns {
    private static final List<String> KINDS = List.of("sweep.", "train.");
    /** The pause after each read. Changes that come meanwhile share the next one. */
    private static final long BATCH_MILLIS = 1_000;

    private static final Set<RunStorage> WATCHED = ConcurrentHashMap.newKeySet();
    private static final Logger LOG = LoggerFactory.getLogger(LostRuns.class);

    private final RunStorage storage;
    private final RunStore store;
    /** The processes of the runs that have one, by the ids of the runs. */
    private final Map<String, String> processes = new HashMap<>();

    private long cursor = Journal.ABSENT;

    private LostRuns(RunStorage storage) {
        this.storage = storage;
        this.store = new RunStore(RecordJournal.of(storage).monotonic());
    }

    /**
     * Ends lost runs on another thread, until the session closes. Further calls do nothing. On a cluster without a journal,
     * this call creates one (JRN-7).
     */
    public static void watch(RunStorage storage) {
        if (!WATCHED.add(storage)) return;
        storage.beforeClose(() -> WATCHED.remove(storage));
        Threads.start(new LostRuns(storage)::follow);
    }

    /** Ends the lost runs of one workflow now. A follower that begins afterwards does not take them for news. */
    public static void endThoseOf(String workflow, RunStorage storage) {
        if (KINDS.stream().noneMatch(workflow::startsWith)) return;
        var lost = new LostRuns(storage);
        lost.read(List.of(workflow + "-"));
        lost.endAll();
    }

    /** Adds the end of a lost saved run to the feed. The caller replaces the run's summary in the same transaction. */
    static void addEnd(Transaction change, RunSummary saved, long nowMillis) {
        RunFeed.addEnd(
                change,
                saved.in(State.FAILED, nowMillis)
                        .withNote("its program is gone. Call fit with resume() to continue it"));
    }

    private void follow() {
        String warned = "";
        while (WATCHED.contains(storage)) {
            try {
                read(KINDS);
                endAll();
                Threads.pause(BATCH_MILLIS);
                awaitChangeOrDeath();
            } catch (RuntimeException failure) {
                if (WATCHED.contains(storage) && !failure.toString().equals(warned))
                    LOG.info("Cannot end the runs of dead programs at the moment: {}", failure.toString());
                warned = failure.toString();
                Threads.pause(BATCH_MILLIS);
            }
        }
    }

    private void awaitChangeOrDeath() {
        var events = new ArrayList<CompletableFuture<Void>>();
        events.add(new RunFeed(store.journal()).changed(cursor));
        for (String process : Set.copyOf(processes.values())) events.add(storage.whenEnded(process));
        CompletableFuture.anyOf(events.toArray(CompletableFuture<?>[]::new)).join();
    }

    private void read(List<String> prefixes) {
        long next = Long.MAX_VALUE;
        for (String prefix : prefixes) {
            StreamChanges changes = StreamChanges.since(store.journal(), Streams.RUN.of(prefix), cursor);
            for (Journal.Stream stream : changes.changed()) {
                RunSummary run = RunStore.stored(stream).summary();
                processes.compute(
                        run.id(), (_, _) -> AttachedRuns.process(run, storage).orElse(null));
            }
            next = Math.min(next, changes.upTo());
        }
        cursor = next;
    }

    private void endAll() {
        processes.entrySet().removeIf(run -> storage.hasEnded(run.getValue()) && tryEnd(run.getKey(), run.getValue()));
    }

    /** Returns false if the run has changed during the call. */
    private boolean tryEnd(String id, String process) {
        Optional<RunStore.Stored> found = store.find(id)
                .filter(run -> AttachedRuns.process(run.summary(), storage).equals(Optional.of(process)));
        if (found.isEmpty()) return true;
        RunSummary run = found.get().summary();
        Transaction change = found.get().ifUnchanged();
        if (run.state() == State.CANCELLING) AttachedRuns.release(change, run, State.CANCELLED, "");
        else if (UnsavedRuns.isUnsaved(run)) {
            long lastReportMillis = UnsavedRuns.lostAtMillis(store.journal(), run);
            var failure = new Failure("", Failure.Reason.LOST, UnsavedRuns.LOST);
            RunStore.setEnded(change, run.in(State.FAILED, lastReportMillis), new Ending.Failed(failure, List.of()));
        } else {
            addEnd(change, run, System.currentTimeMillis());
            AttachedRuns.release(change, run, State.PAUSED, "");
        }
        return store.journal().commit(change).isPresent();
    }
}
