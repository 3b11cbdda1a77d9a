package io.mobula.run;

import io.mobula.api.TaskContext;
import io.mobula.api.spi.Transaction;
import io.mobula.run.host.Threads;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunStore.Stored;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The right to write the {@link RunData} of one run. Each write expects the version of the log that the write before it
 * has left, so the lease is void as soon as somebody else claims or deletes the run.
 *
 * <p>The lease ends before its session cancels any task, so the failures that the end of a program causes are not saved.
 * For the same reason, the lease of a step's run only pauses the run once the step's task is cancelled.
 */
public final class RunLease {
    /**
     * The clock of a file system may be behind by one tick of the kernel. A run ends more than this time after its work, so
     * the time of a file tells whether the run or a later edit has written it.
     */
    public static final long FILE_TICK_MILLIS = 10;

    private static final long RETRY_MILLIS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(RunLease.class);

    /** The kind of run that has the data. */
    enum Place {
        /** A run of its own, which ends with the lease. */
        ATTACHED,
        /** A run of its own, which a decider executes. */
        DETACHED,
        /** The run of the workflow whose step holds the lease. */
        IN_WORKFLOW
    }

    private final RunData data;
    private final RunStore store;
    private final Runnable endHolder;
    /** The task of the step to which the run belongs. */
    private final Optional<TaskContext> step;

    private final long token;
    private final Place place;
    private long version;
    private volatile boolean ended;

    private RunLease(RunData data, long version, Runnable endHolder, Optional<TaskContext> step, Place place) {
        this.token = version;
        this.place = place;
        this.data = data;
        this.step = step;
        this.store = new RunStore(RecordJournal.of(data.storage()));
        this.version = version;
        this.endHolder = endHolder;
    }

    static RunLease open(RunData data, long version, Runnable endHolder, Optional<TaskContext> step, Place place) {
        var lease = new RunLease(data, version, endHolder, step, place);
        // Nothing is written here, so an unreachable journal cannot delay the end. The holder ends with the session.
        data.storage().beforeClose(() -> lease.ended = true);
        return lease;
    }

    public RunData data() {
        return data;
    }

    /** A number that is higher for each later lease. */
    public long token() {
        return token;
    }

    /** Whether a step executes the run for a decider. */
    public boolean isDetached() {
        return place == Place.DETACHED;
    }

    /** Returns true when the change is on disk, and false if the lease has ended. */
    public synchronized boolean write(Transaction change) {
        if (ended || isStepCancelled()) return false;
        OptionalLong next =
                store.journal().commit(change.expect(data.log(), version).setHeader(data.log(), new byte[0]));
        version = next.orElse(version);
        return next.isPresent();
    }

    /** Runs the action on another thread if a user cancels or deletes the attached run during this lease. */
    void onCancel(Runnable action) {
        follow(run -> {
            if (run.isPresent() && !AttachedRuns.isAttached(run.get())) return false;
            if (run.isPresent() && run.get().state() == State.RUNNING) return true;
            action.run();
            return false;
        });
    }

    /** Tells the listener on another thread whether a decider's run is paused, at once and after each change. */
    public void onPause(Consumer<Boolean> listener) {
        if (place == Place.ATTACHED) return;
        follow(run -> {
            if (run.isEmpty() || run.get().state().hasEnded()) return false;
            listener.accept(run.get().state() == State.PAUSED);
            return true;
        });
    }

    /** Gives each summary of the run to the observer, until that returns false or the lease ends. */
    private void follow(Predicate<Optional<RunSummary>> observer) {
        Threads.start(() -> {
            while (!ended) {
                try {
                    Optional<Stored> run = store.find(data.id());
                    if (ended || !observer.test(run.map(Stored::summary)) || run.isEmpty()) return;
                    store.journal()
                            .changed(Streams.RUN.of(data.id()), run.get().version())
                            .join();
                } catch (RuntimeException unavailable) {
                    LOG.debug("Could not read run {}", data.id(), unavailable);
                    Threads.pause(RETRY_MILLIS);
                }
            }
        });
    }

    /**
     * Ends the lease, and leaves an attached run in this state. A decider's run ends with its step instead. If the state
     * cannot be written, the run is paused once its holder is gone.
     *
     * @param problem the reason for the state {@code FAILED}
     */
    public synchronized void release(State state, String problem) {
        if (ended) return;
        ended = true;
        if (isStepCancelled()) {
            Threads.start(this::pause); // the step's own thread may be interrupted
            return;
        }
        if (state.hasEnded()) Threads.pause(FILE_TICK_MILLIS + 1);
        boolean interrupted = Thread.interrupted(); // an interrupt must not keep the state from being saved
        try {
            try {
                if (place == Place.IN_WORKFLOW && state.hasEnded()) saveEnd();
                while (!tryRelease(state, problem)) {}
            } finally {
                endHolder.run();
            }
        } catch (RuntimeException failure) {
            LOG.warn("Could not save the state of run {}: {}", data.id(), failure.toString());
        } finally {
            if (interrupted) Thread.currentThread().interrupt();
        }
    }

    private void saveEnd() {
        Transaction change = new Transaction().expect(data.log(), version);
        data.put(change, RunData.End.SLOT, new RunData.End(System.currentTimeMillis()));
        var _ = store.journal().commit(change);
    }

    /** Pauses the run of a session that is closing, so that it does not count as {@linkplain LostRuns lost}. */
    synchronized void leave() {
        ended = true;
        if (step.isEmpty() && !isDetached()) pause();
    }

    private void pause() {
        try {
            while (!tryRelease(State.PAUSED, "")) {}
        } catch (RuntimeException closing) {
            LOG.debug("Could not pause run {}", data.id(), closing);
        }
    }

    private boolean isStepCancelled() {
        return step.filter(TaskContext::isCancelled).isPresent();
    }

    private boolean tryRelease(State state, String problem) {
        Optional<Stored> run = store.find(data.id())
                .filter(found -> AttachedRuns.isAttached(found.summary())
                        && !found.summary().state().hasEnded());
        if (run.isEmpty() || store.journal().version(data.log()) != version) return true;
        Transaction change = run.get().ifUnchanged();
        AttachedRuns.release(change, run.get().summary(), state, problem);
        return store.journal().commit(change).isPresent();
    }
}
