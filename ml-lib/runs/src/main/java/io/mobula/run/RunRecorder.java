package io.mobula.run;

import io.mobula.api.Mobula;
import io.mobula.api.error.SessionException;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.ProgressWriter.End;
import io.mobula.run.ProgressWriter.Target;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.progress.PlainValues;
import io.mobula.run.progress.ProgressSource;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a sweep or training run to its run in the journal, whether it is unsaved, saved or detached. It records the
 * progress and the end, and passes on a cancel. Progress is written once a second on a thread of its own: only the end
 * of a saved run waits for it, briefly, and no failure of it reaches the run.
 *
 * <p>Thread safety: any thread. The end of the session waits briefly for the last write.
 */
public final class RunRecorder {
    private static final Logger LOG = LoggerFactory.getLogger(RunRecorder.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(2);
    private static final int TRIES_AFTER_END = 30;
    private static final int CLEAN_UP_EVERY_RUNS = 20;

    /** Further runs of a session are not recorded, so that an unreachable journal cannot fill the heap. */
    private static final int MOST_AT_ONCE = 200;

    private static final Map<RunStorage, OfSession> SESSIONS = new ConcurrentHashMap<>();

    private record OfSession(Set<RunRecorder> open, AtomicLong begunRuns) {}

    private final CompletableFuture<End> end = new CompletableFuture<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private volatile boolean sessionClosed;

    private final Optional<RunLease> lease;

    private RunRecorder(Optional<RunLease> lease) {
        this.lease = lease;
    }

    /**
     * Starts to record. For an unsaved run of an embedded program without a dashboard, the recorder does nothing.
     *
     * @param lease empty for a run without {@code resume()}
     * @param onCancel stops the run; it must not block
     */
    public static RunRecorder start(
            Mobula mobula, Optional<RunLease> lease, ProgressSource<?> source, Runnable onCancel) {
        var recorder = new RunRecorder(lease);
        if (lease.isPresent()) {
            lease.get().onCancel(onCancel);
            RunData run = lease.get().data();
            return recorder.start(run.storage(), new Target.Saved(run.id()), source);
        }
        if (!Providers.get().recordsUnsavedRuns(mobula)) return recorder;
        var run = UnsavedRuns.identity(source.newModel().kind(), source.name(), System.currentTimeMillis());
        RunStorage storage = RunStorage.of(mobula);
        return recorder.start(storage, new Target.Unsaved(run, storage.process(), onCancel), source);
    }

    /**
     * Leaves the run in this state, and ends the recorder. Only the first call counts. It waits for the journal only if
     * the run is saved. An unsaved run cannot pause, and fails instead.
     *
     * @param problem the reason why the run has failed or paused
     */
    public void finish(State state, String problem) {
        end.complete(new End(state == State.PAUSED ? State.FAILED : state, PlainValues.message(problem)));
        if (lease.isEmpty()) return;
        awaitAtMost(stopped, CLOSE_WAIT); // so that readers of an ended run find its whole log
        lease.get().release(state, problem);
    }

    private RunRecorder start(RunStorage storage, Target target, ProgressSource<?> source) {
        var created = new OfSession(ConcurrentHashMap.newKeySet(), new AtomicLong());
        OfSession known = SESSIONS.putIfAbsent(storage, created);
        OfSession session = known == null ? created : known;
        if (known == null) storage.beforeClose(() -> close(storage));
        if (session.open.size() >= MOST_AT_ONCE) {
            stopped.complete(true);
            return this;
        }
        session.open.add(this);
        boolean cleansUp = session.begunRuns.getAndIncrement() % CLEAN_UP_EVERY_RUNS == 0;
        Threads.start(() -> {
            try {
                var store = new RunStore(RecordJournal.of(storage));
                if (cleansUp) Threads.start(() -> deleteOld(store));
                record(new ProgressWriter<>(store, target, source, storage.job()));
                if (sessionClosed) lease.ifPresent(RunLease::leave);
            } catch (RuntimeException failure) {
                LOG.debug("Could not open the journal to record progress", failure);
            } finally {
                session.open.remove(this);
                stopped.complete(true);
            }
        });
        return this;
    }

    private void record(ProgressWriter<?> writer) {
        boolean logged = false;
        for (int triesLeft = TRIES_AFTER_END; triesLeft > 0; ) {
            Optional<End> last = Optional.ofNullable(end.getNow(null));
            try {
                if (!writer.write(last) || last.isPresent()) return;
            } catch (RuntimeException failure) {
                if (failure instanceof SessionException || sessionClosed) return;
                if (!logged) LOG.info("The dashboard may be behind for run {}: {}", writer.id(), failure.toString());
                logged = true;
            }
            if (last.isEmpty()) awaitAtMost(end, INTERVAL);
            else {
                triesLeft--;
                Threads.pause(INTERVAL.toMillis());
            }
        }
    }

    private static void deleteOld(RunStore store) {
        try {
            UnsavedRuns.deleteOld(store, System.currentTimeMillis());
            new RunFeed(store.journal()).trim(); // a cluster without workflows has no decider that would do it
        } catch (RuntimeException failure) {
            LOG.debug("Could not delete old unsaved runs", failure);
        }
    }

    private static void close(RunStorage storage) {
        OfSession session = SESSIONS.remove(storage);
        if (session == null) return;
        for (RunRecorder recorder : session.open) {
            recorder.sessionClosed = true;
            recorder.end.complete(new End(State.CANCELLED, ""));
        }
        awaitAtMost(
                CompletableFuture.allOf(
                        session.open.stream().map(recorder -> recorder.stopped).toArray(CompletableFuture<?>[]::new)),
                CLOSE_WAIT);
    }

    private static void awaitAtMost(CompletableFuture<?> event, Duration limit) {
        var _ = event.thenApply(_ -> true)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
