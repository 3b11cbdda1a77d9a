package io.mobula.process;

import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.core.object.RefEvent;
import io.mobula.core.owner.TaskEvent;
import io.mobula.core.process.ProcessCore;
import io.mobula.core.process.ProcessEffects.Sealing;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The cells of refs that the core's reference table knows: own refs that have left this process, and refs whose owners
 * were asked for the outcome.
 *
 * <p>Each handle in user code is a local hold on its ref. The hold ends when the handle is garbage-collected or
 * released.
 */
public final class RefRegistry {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final int ESCAPED = 1;
    private static final int DONE = 2;
    private static final int ASKED = 4;

    /** Returned in place of a number of copies if this process has ended or lost its cluster. */
    public static final int NOBODY_ANSWERS = -1;

    private final ConcurrentHashMap<RefKey, Cell> own = new ConcurrentHashMap<>();
    private final ConcurrentHashMap<Long, Cell> asked = new ConcurrentHashMap<>();
    /** Own refs whose lost values are being made again. */
    private final ConcurrentHashMap<RefKey, Recomputation> madeAgain = new ConcurrentHashMap<>();

    /** Refs whose owners died, with the refs that replace them. */
    private final ConcurrentHashMap<RefKey, RefKey> replacements = new ConcurrentHashMap<>();

    private final ConcurrentHashMap<Long, CompletableFuture<Integer>> persisting = new ConcurrentHashMap<>();

    private final AtomicLong tokens = new AtomicLong();
    private final ProcessCore core;

    /** Weak, because the core can reach handles, as in an actor's fields. The cleaner would then keep a closed process for ever. */
    private final WeakReference<ProcessCore> coreOfHolds;

    private volatile boolean closed;

    RefRegistry(ProcessCore core) {
        this.coreOfHolds = new WeakReference<>(core);
        this.core = core;
    }

    /**
     * The repeated run of a task whose value was lost.
     *
     * @param attempt the number of this attempt
     * @param attempts the number of allowed attempts
     * @param lostAt the process that had the bytes
     */
    public record Recomputation(int attempt, int attempts, ProcessId lostAt) {}

    /** A local hold on a ref. Running it ends the hold; further runs have no effect. */
    public static final class Hold implements Runnable {
        private final WeakReference<ProcessCore> core;
        private final RefKey ref;
        private final AtomicBoolean ended = new AtomicBoolean();

        private Hold(WeakReference<ProcessCore> core, RefKey ref) {
            this.core = core;
            this.ref = ref;
        }

        @Override
        public void run() {
            ProcessCore living = core.get();
            if (ended.compareAndSet(false, true) && living != null)
                living.refs().accept(new RefEvent.LocalHoldDropped(ref));
        }
    }

    /**
     * Adds an own ref to the reference table, because the ref leaves this process or its value needs the table. Its
     * handle becomes a local hold.
     */
    public void escape(Cell cell) {
        if ((cell.flags() & ESCAPED) != 0) return;
        RefKey key = cell.key();
        own.put(key, cell);
        core.refs().accept(new RefEvent.Escaped(key)); // two threads may both report it; the table counts it once
        int before = cell.addFlags(ESCAPED);
        if ((before & ESCAPED) != 0) return;
        if ((before & DONE) != 0) seal(cell);
        var hold = new Hold(coreOfHolds, key);
        if (cell.takeHandle() instanceof Handle handle && handle.holdUntilReleased(hold))
            CLEANER.register(handle, hold);
        else hold.run();
    }

    /**
     * Runs the action once: when the object is garbage-collected, or on {@code clean()}. The action must not refer to
     * the object.
     */
    public static Cleaner.Cleanable whenCollected(Object object, Runnable action) {
        return CLEANER.register(object, action);
    }

    /** A handle that user code has. */
    public interface Handle {
        /** Takes the hold, to end it on release. Returns false if the handle was released, and no task needs it. */
        boolean holdUntilReleased(Hold hold);
    }

    /** Adds a handle to a ref that is already in the table or belongs to another process. */
    public void hold(RefKey ref, Handle handle) {
        Hold hold = hold(ref);
        if (handle.holdUntilReleased(hold)) CLEANER.register(handle, hold);
        else hold.run();
    }

    /** Begins a hold that only its caller ends. It has no effect if the ref has been freed. */
    public Hold hold(RefKey ref) {
        core.refs().accept(new RefEvent.LocalHoldTried(ref));
        return new Hold(coreOfHolds, ref);
    }

    private void seal(Cell cell) {
        Outcome outcome = cell.outcome();
        if (outcome != null) core.refs().accept(new RefEvent.Sealed(cell.key(), outcome));
    }

    /**
     * Ends an own ref. If its value needs the reference table, the ref is added first: a reader may ask the table at
     * once.
     */
    void complete(Cell cell, Outcome outcome, Sealing sealing) {
        if (outcome instanceof Outcome.Stored || !outcome.refsInside().isEmpty()) escape(cell);
        if (!cell.complete(outcome)) return; // the cell was given up
        int before = cell.addFlags(DONE);
        if ((before & ESCAPED) != 0 && sealing == Sealing.BY_SHELL) seal(cell);
    }

    /** Cancels the task that makes this own ref. Does nothing if the ref has ended. */
    public void cancel(Cell cell, boolean alone) {
        if (cell.isDone()) return;
        var cancelled = new Failure.Cancelled();
        if (cell.giveUp()) complete(cell, new Outcome.Failed(cancelled), Sealing.BY_SHELL);
        else if (alone) core.tasks().tell(new TaskEvent.GivenUp(cell.number, cancelled, true));
        else core.tasks().tell(new TaskEvent.GivenUp(cell.number, cancelled));
    }

    public @Nullable Cell own(RefKey ref) {
        return own.get(ref);
    }

    /** The number of own refs that the table knows. */
    public int ownCount() {
        return own.size();
    }

    /** Asks the owner for the outcome of another process's ref, once. */
    public void ask(Cell cell) {
        int before = cell.addFlags(ASKED);
        if ((before & ASKED) != 0 || cell.isDone()) return;
        resolve(cell);
    }

    private void resolve(Cell cell) {
        long token = tokens.incrementAndGet();
        asked.put(token, cell);
        core.refs().accept(new RefEvent.ResolveWanted(cell.key(), token));
        if (closed) close(); // the question may have missed an earlier close
    }

    /**
     * Reports to the owner that a value's bytes are not where the cell's outcome says, and asks for their new place.
     *
     * @return a cell that ends with the answer; the given cell then has the same outcome
     */
    public Cell askAgain(Cell cell, Outcome.Stored missed) {
        Cell answer = Cell.of(cell.key());
        int _ = answer.addFlags(ASKED);
        answer.onEnd(cell::renew);
        core.refs().accept(new RefEvent.CopyMissed(missed.copy(), missed.at()));
        resolve(answer);
        return answer;
    }

    /**
     * Copies a stored value to several nodes. Completes with the number of nodes that have it, when there are enough or
     * no more can be found; or with {@link #NOBODY_ANSWERS}.
     */
    public CompletableFuture<Integer> persist(RefKey ref, int copies) {
        var answer = new CompletableFuture<Integer>();
        long token = tokens.incrementAndGet();
        persisting.put(token, answer);
        core.refs().accept(new RefEvent.PersistWanted(ref, copies, token));
        if (closed) close();
        return answer;
    }

    /** Fails all open and later requests for outcomes and copies of refs, because no process answers any longer. */
    void close() {
        closed = true;
        for (Long token : asked.keySet()) resolved(token, new Outcome.Failed(new Failure.JobEnded()));
        for (Long token : persisting.keySet()) persisted(token, NOBODY_ANSWERS);
    }

    void persisted(long token, int copies) {
        CompletableFuture<Integer> answer = persisting.remove(token);
        if (answer != null) answer.completeAsync(() -> copies);
    }

    /** Adds an own ref again that had been freed. */
    void revived(RefKey ref, Optional<Outcome> known) {
        Cell cell = own.computeIfAbsent(ref, Cell::of);
        known.ifPresent(cell::complete);
    }

    void refReplaced(RefKey ref, Optional<RefKey> replacement) {
        replacement.ifPresentOrElse(next -> replacements.put(ref, next), () -> replacements.remove(ref));
    }

    /** The cell's present ref: the replacement if its owner died, else its own key. */
    public RefKey present(Cell cell) {
        RefKey present = cell.key();
        if (replacements.isEmpty()) return present;
        for (RefKey next = replacements.get(present); next != null; next = replacements.get(next)) present = next;
        return present;
    }

    void madeAgain(RefKey ref, Recomputation making) {
        madeAgain.put(ref, making);
    }

    /** The repeated run that makes this ref's lost value, if there is one. */
    public Optional<Recomputation> recomputationOf(RefKey ref) {
        return madeAgain.isEmpty() ? Optional.empty() : Optional.ofNullable(madeAgain.get(ref));
    }

    /** Sets the new outcome of an own ref whose value was lost: a new copy, or the final failure. */
    void renewed(RefKey ref, Outcome outcome) {
        madeAgain.remove(ref);
        Cell cell = own.get(ref);
        if (cell != null && !cell.complete(outcome)) cell.renew(outcome);
    }

    void resolved(long token, Outcome outcome) {
        Cell cell = asked.remove(token);
        if (cell != null) cell.complete(outcome);
    }

    /** Removes an own ref that no process holds, and returns its last outcome. */
    @Nullable
    Outcome freed(RefKey ref) {
        Cell cell = own.remove(ref);
        if (!madeAgain.isEmpty()) madeAgain.remove(ref);
        return cell == null ? null : cell.outcome();
    }
}
