package io.mobula.session.keys;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorStream;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Restorable;
import io.mobula.api.TimerListener;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.keys.Turn.Ending;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Changes;
import io.mobula.executor.BodyRun;
import io.mobula.process.Cell;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import io.mobula.session.error.OutOfMemory;
import java.io.Serializable;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One run of the user's code for a {@link KeyTurn}, with the changes that it has made. Nothing is saved before {@link #save}.
 *
 * <p>Thread safety: the thread of the turn. Any thread may use its calls.
 */
final class TurnAttempt {
    private final KeyTurn turn;
    private final KeyShard shard;
    private final OpenShard open;
    private final RunningTask task;
    private final Changes changes = new Changes();

    /** Must run when the store has the changes. */
    private Runnable applied = () -> {};

    private @Nullable Outcome result;
    private @Nullable Throwable failure;

    /** Whether a receipt has the answer, which then need not be saved again. */
    private boolean isInReceipt;

    private volatile @Nullable AwakeKey awake;
    private volatile @Nullable TurnCalls calls;
    private volatile CrashMarks.@Nullable Mark mark;
    private volatile boolean deletesKey;
    private volatile boolean hasEmitted;

    TurnAttempt(KeyTurn turn, KeyShard shard, OpenShard open, RunningTask task) {
        this.turn = turn;
        this.shard = shard;
        this.open = open;
        this.task = task;
        this.awake = turn.objectAtStart();
    }

    /** Reads the request again, because the last attempt may have changed its values. */
    Ending runAgain(BodyRun run) {
        try {
            turn.read(run);
        } catch (Throwable unreadable) {
            return endWith(unreadable);
        }
        return run();
    }

    Ending run() {
        Ending ending;
        try {
            mark = open.crashes.markFor(turn);
            if (mark != null) mark().write();
            if (turn.request() instanceof ShardRequest.Once once) runOnce(once);
            else runAndCollect(turn.request());
            ending = Ending.COMPLETED;
        } catch (Throwable thrown) {
            ending = endWith(thrown);
        }
        // After a full heap, the next suspect waits until the process is being replaced.
        if (mark != null && (failure == null || !OutOfMemory.mayHaveHarmed(failure))) mark().close();
        return ending;
    }

    private CrashMarks.Mark mark() {
        return Objects.requireNonNull(mark);
    }

    /** Whether no other call that may have filled the heap runs in this process. */
    boolean isAlone() {
        return mark != null && mark().isAlone();
    }

    /** Blocks. */
    void becomeSuspect() {
        open.crashes.suspect(turn, mark);
    }

    private Ending endWith(Throwable thrown) {
        failure = thrown;
        // A second run might continue a stream with other elements.
        return LostProcess.find(thrown)
                .filter(_ -> !hasEmitted)
                .map(lost -> lost.wasShared() ? Ending.LOST_SHARED_PROCESS : Ending.LOST_OWN_PROCESS)
                .orElse(Ending.FAILED);
    }

    /** An exception means that the key's object must not be saved. */
    @CanIgnoreReturnValue
    private Receipts.Result runAndCollect(ShardRequest asked) throws Throwable {
        Receipts.Result end = task.in(() -> setResult(perform(asked)));
        if (end.thrown() != null && !hasSentEarly()) undoChanges();
        else if (deletesKey) KeyEntries.addRemoval(open.store(), turn.key(), changes);
        else if (awake != null && object().isInCall()) applied = object().addChanges(changes);
        return end;
    }

    /** Undoes a call that has thrown. Unlike a send it is not repeated, so its exception is saved as its answer. */
    private void undoChanges() {
        deletesKey = false;
        if (calls != null) calls().dropHeldSends();
        // Most exceptions refuse a request before any change, and a new object may be expensive.
        if (awake != null && object().isInCall() && object().hasChanged()) closeObject();
    }

    private boolean hasSentEarly() {
        return calls != null && calls().hasSentEarly();
    }

    private void runOnce(ShardRequest.Once once) throws Throwable {
        // Earlier calls of its caller may have been withdrawn, and will be sent again.
        if (task.isCancelled()) throw new InterruptedException();
        String hash = once.hash().orElseGet(() -> Receipts.hash(once.request(), session()));
        Optional<Receipts.Result> earlier = once.isSavedSend()
                ? open.receipts.findForSavedSend(once, hash, session(), changes)
                : open.receipts.find(once, hash, session());
        if (earlier.isPresent()) {
            var _ = task.in(() -> setResult(earlier.get()));
            isInReceipt = true;
            return;
        }
        Receipts.Result end = runAndCollect(once.request());
        boolean hasEffects = !changes.isEmpty() || (calls != null && !calls().isEmpty());
        // A large value is cheaper to read again than to save.
        boolean isKept = !KeyCall.isStream(once) && (hasEffects || !(result instanceof Outcome.Stored));
        isInReceipt = open.receipts.add(once, hash, Optional.of(end).filter(_ -> isKept), hasEffects, changes);
    }

    /** Returns the end as the caller gets it: a value that cannot travel becomes an exception. */
    private Receipts.Result setResult(Receipts.Result end) {
        Throwable thrown = end.thrown();
        if (thrown != null) {
            shard.errors().add(turn.key(), thrown);
            result = turn.failed(thrown);
            return end;
        }
        try {
            result = turn.value(end.value());
            return end;
        } catch (RuntimeException notSent) {
            if (task.isCancelled()) throw notSent;
            return setResult(new Receipts.Result(null, notSent));
        }
    }

    private Receipts.Result perform(ShardRequest asked) throws Exception {
        if (asked instanceof ShardRequest.Call called) return invoke(called.body());
        if (asked instanceof ShardRequest.StoredSend send)
            return perform(open.outbox.lambdas().read(send, session()));
        if (asked instanceof ShardRequest.Fire timer) fire(timer);
        else deletesKey = true;
        return Receipts.Result.NONE;
    }

    /** After an exception nothing is saved, so the timer stays set and fires again (KEY-5). */
    private void fire(ShardRequest.Fire timer) throws Exception {
        if (!KeyEntries.isSet(open.store(), timer)) return;
        var listener = (TimerListener) wake();
        // A timer that the factory sets under this name is the one that fires now.
        object().setTimer(timer.timer(), OptionalLong.empty());
        listener.onTimer(timer.timer());
    }

    @SuppressWarnings("unchecked") // a wrong class fails in the body
    private Receipts.Result invoke(Serializable function) throws Exception {
        Object object = wake();
        try {
            if (function instanceof Bodies.StreamedCall<?, ?> stream)
                return new Receipts.Result(
                        watched((Bodies.StreamedCall<Object, Object>) stream).on(object), null);
            if (function instanceof ActorCall<?, ?> withResult)
                return new Receipts.Result(((ActorCall<Object, ?>) withResult).on(object), null);
            ((ActorAction<Object>) function).on(object);
            return Receipts.Result.NONE;
        } catch (Throwable thrown) {
            if (mustUndo(thrown)) throw thrown;
            return new Receipts.Result(null, thrown);
        }
    }

    private boolean mustUndo(Throwable thrown) {
        // These can stop the body at any line, so its changes may be half done.
        if (task.isCancelled()
                || thrown instanceof OutOfMemoryError
                || LostProcess.find(thrown).isPresent()) return true;
        // A send is repeated, so it must leave no change and no receipt. But its own sends may have left (KEY-11).
        return turn.isRepeatedSend() && !hasSentEarly();
    }

    private Bodies.StreamedCall<Object, Object> watched(Bodies.StreamedCall<Object, Object> stream) {
        ActorStream<Object, Object> body = (actor, out) -> stream.call().on(actor, element -> {
            hasEmitted = true;
            out.emit(element);
            turn.progressed();
        });
        return new Bodies.StreamedCall<>(body, stream.buffer());
    }

    private Restorable<?> wake() throws Exception {
        if (awake != null && object().beginCall()) return object().object();
        closeObject();
        shard.host().makeRoom();
        awake = new AwakeKey(turn.key(), shard, open);
        object().wake();
        return object().object();
    }

    /** Hands the changes and the answer to the next commit. Returns the object for the key's next turn. */
    @Nullable
    AwakeKey save() {
        Runnable callsApplied = calls == null ? () -> {} : calls().addChanges(changes);
        if (mark != null) mark().addRemoval(changes);
        if (deletesKey) {
            closeObject();
            shard.errors().remove(turn.key());
        }
        if (isInReceipt) turn.commitWithoutAnswer(changes, Objects.requireNonNull(result));
        else turn.commit(changes, Objects.requireNonNull(result));
        applied.run();
        callsApplied.run();
        if (awake != null && !object().endCall()) closeObject();
        return awake;
    }

    void saved() {
        if (calls != null) calls().saved();
    }

    /** Drops the result, the object and the calls that have not run. */
    void discard() {
        turn.discard(result);
        if (calls != null) calls().undo();
        closeObject();
    }

    /** Adds the changes for an attempt that is undone, and is the last one of its turn. May block. */
    void addFailure(Changes ofFailure) {
        if (mark != null) mark().addRemoval(ofFailure);
        if (calls == null) return;
        if (turn.isRepeatedSend() || turn.isTimer()) {
            if (!task.isCancelled()) calls().forgetLastReads();
        } else if (!(turn.request() instanceof ShardRequest.Once)) calls().releaseReceipts(ofFailure);
    }

    private void closeObject() {
        AwakeKey closed = awake;
        awake = null;
        if (closed != null) closed.close();
    }

    Throwable failure() {
        return PrintableError.of(Objects.requireNonNull(failure));
    }

    AwakeKey object() {
        return Objects.requireNonNull(awake);
    }

    void deleteKey() {
        deletesKey = true;
    }

    /** It has the classes of the caller, too. */
    MobulaSession session() {
        return task.session();
    }

    Optional<Cell> awaited() {
        return task.awaited();
    }

    synchronized TurnCalls calls() {
        TurnCalls known = calls;
        if (known == null) calls = known = new TurnCalls(turn, shard, open.outbox);
        return known;
    }
}
