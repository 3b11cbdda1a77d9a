package io.mobula.session.keys;

import io.mobula.api.ActorAction;
import io.mobula.api.ActorCall;
import io.mobula.api.ActorContext;
import io.mobula.api.TimerListener;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Changes;
import io.mobula.executor.BodyRun;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.RunningTask;
import io.mobula.session.host.Invoker;
import java.io.Serializable;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** One request to a key, from its arrival at the shard until its answer. */
final class KeyTurn implements RunningTask.Actor, ShardCommits.Held {
    private final KeyShard shard;
    private final OpenShard open;
    private final HostedTask call;
    private final JobRuntime runtime;
    private final long arrivedNanos = System.nanoTime();
    private final AtomicBoolean answered = new AtomicBoolean();

    /** Set before the turn is shown to other threads. */
    private @Nullable ShardRequest request;

    /** The answer of the body, until it is committed. Only the thread of the turn uses it. */
    private @Nullable Outcome result;

    /** Whether a receipt has the answer, which then need not be saved again. */
    private volatile boolean isInReceipt;

    private KeyQueues.@Nullable Slot slot;
    private volatile @Nullable BodyRun body;
    private volatile @Nullable RunningTask running;
    private volatile @Nullable AwakeKey awake;
    private volatile @Nullable Outcome outcome;
    private volatile @Nullable TurnCalls calls;
    private volatile boolean interrupted;
    private volatile boolean deletesKey;

    /** @param runtime has the classes of the caller, too */
    KeyTurn(KeyShard shard, OpenShard open, HostedTask call, JobRuntime runtime) {
        this.shard = shard;
        this.open = open;
        this.call = call;
        this.runtime = runtime;
    }

    /** Decodes the request. */
    ShardRequest read(BodyRun run) throws Throwable {
        var reading = RunningTask.ofCall(call, this, runtime, shard.node(), run);
        request = (ShardRequest) runtime.payloads().run(call, reading, shard);
        return Objects.requireNonNull(request);
    }

    String key() {
        return ((ShardRequest.InTurn) Objects.requireNonNull(request)).key();
    }

    /** The calls of programs count like those of tasks, because no key waits for either. */
    int level() {
        return request instanceof ShardRequest.Once once ? once.level() : ShardActors.TASK_LEVEL;
    }

    /** Stays the same when the request is repeated in another life. A timer that fires again after a failure is a new request. */
    String id() {
        return switch (Objects.requireNonNull(request)) {
            case ShardRequest.Once once -> once.id();
            case ShardRequest.Fire timer
            when !open.timers().hasFailed(timer) ->
                CallIds.of(
                        shard.group().definitionStream() + " " + HexFormat.of().formatHex(KeyEntries.due(timer)));
            default -> CallIds.of(shard.callers() + " " + call.owner + " " + call.push.task() + " " + call.push.id());
        };
    }

    private boolean isSavedSend() {
        return request instanceof ShardRequest.Once once && once.isSavedSend();
    }

    static boolean isStream(ShardRequest request) {
        return request instanceof ShardRequest.Once once
                ? isStream(once.request())
                : request instanceof ShardRequest.Call called && called.body() instanceof Bodies.StreamedCall;
    }

    void enter(KeyQueues.Slot ofKey) {
        slot = ofKey;
    }

    /** Null if the turn was held back at its arrival. */
    KeyQueues.@Nullable Slot enteredSlot() {
        return slot;
    }

    KeyQueues.Slot slot() {
        return Objects.requireNonNull(slot);
    }

    long arrivedNanos() {
        return arrivedNanos;
    }

    /** Runs the request, and hands its changes and its answer to the next commit. The key's turn must be this one's. */
    void run(BodyRun run) {
        body = run;
        if (interrupted) run.interrupt();
        var task = RunningTask.ofCall(call, this, runtime, shard.node(), run);
        running = task;
        var changes = new Changes();
        Runnable applied = () -> {};
        Runnable callsApplied = () -> {};
        try {
            applied = request instanceof ShardRequest.Once once
                    ? runOnce(task, once, changes)
                    : runAndSave(task, Objects.requireNonNull(request), changes).applied;
            if (calls != null) callsApplied = calls().addChanges(changes);
        } catch (Throwable notSaved) {
            changes = new Changes();
            discard(result);
            result = failed(notSaved);
            if (calls != null) calls().undo();
            if (calls != null && !(request instanceof ShardRequest.Once)) calls().releaseReceipts(changes);
            boolean hasThrown = !run.isInterrupted() && result instanceof Outcome.Failed(Failure.Application _);
            if (calls != null && isSavedSend() && hasThrown) calls().forgetLastReads();
            sleep();
        }
        if (deletesKey) sleep();
        commit(changes, Objects.requireNonNull(result));
        applied.run();
        callsApplied.run();
    }

    /** @param applied must run when the store has the changes */
    private record Ran(Receipts.Result end, Runnable applied) {}

    /** An exception means that the key's object must not be saved. */
    private Ran runAndSave(RunningTask task, ShardRequest asked, Changes changes) throws Throwable {
        Receipts.Result end = task.in(() -> setResult(perform(asked)));
        if (deletesKey) KeyEntries.addRemoval(open.store(), key(), changes);
        return new Ran(end, deletesKey || awake == null ? () -> {} : awake.addChanges(changes));
    }

    private Runnable runOnce(RunningTask task, ShardRequest.Once once, Changes changes) throws Throwable {
        // Earlier calls of its caller may have been withdrawn, and will be sent again.
        if (Objects.requireNonNull(body).isInterrupted()) throw new InterruptedException();
        String hash = open.receipts().hash(once.request(), session());
        Optional<Receipts.Result> earlier = isSavedSend()
                ? open.receipts().findForSavedSend(once, hash, session(), changes)
                : open.receipts().find(once, hash, session());
        if (earlier.isPresent()) {
            Receipts.Result end = earlier.get();
            var _ = task.in(() -> setResult(end));
            isInReceipt = true;
            return () -> {};
        }
        Ran ran = runAndSave(task, once.request(), changes);
        boolean hasEffects = !changes.isEmpty() || calls != null;
        // A large value is cheaper to read again than to save.
        boolean isKept = !isStream(once) && (hasEffects || !(result instanceof Outcome.Stored));
        isInReceipt = open.receipts().add(once, hash, Optional.of(ran.end).filter(_ -> isKept), hasEffects, changes);
        return ran.applied;
    }

    /** Returns the end as the caller gets it: a value that cannot travel becomes an exception. */
    private Receipts.Result setResult(Receipts.Result end) {
        Throwable thrown = end.thrown();
        if (thrown != null) {
            result = failed(thrown);
            return end;
        }
        try {
            result = value(end.value());
            return end;
        } catch (RuntimeException notSent) {
            if (Objects.requireNonNull(body).isInterrupted()) throw notSent;
            return setResult(new Receipts.Result(null, notSent));
        }
    }

    private Receipts.Result perform(ShardRequest asked) throws Exception {
        if (asked instanceof ShardRequest.Call called) return invoke(called.body());
        if (asked instanceof ShardRequest.Fire timer) fire(timer);
        else deletesKey = true;
        return Receipts.Result.NONE;
    }

    /** After an exception nothing is saved, so the timer stays set and fires again (KEY-5). */
    private void fire(ShardRequest.Fire timer) throws Exception {
        if (!KeyEntries.findTimer(open.store(), key(), timer.timer()).equals(Optional.of(timer))) return;
        // A timer that the factory sets under this name is the one that fires now.
        wake().setTimer(timer.timer(), OptionalLong.empty());
        ((TimerListener) wake().object()).onTimer(timer.timer());
    }

    @SuppressWarnings("unchecked") // a wrong class fails in the body
    private Receipts.Result invoke(Serializable function) throws Exception {
        Object object = wake().object();
        try {
            if (function instanceof ActorCall<?, ?> withResult)
                return new Receipts.Result(((ActorCall<Object, ?>) withResult).on(object), null);
            ((ActorAction<Object>) function).on(object);
            return Receipts.Result.NONE;
        } catch (Throwable thrown) {
            // An interrupt can stop the body at any wait, so its changes may be half done.
            if (Objects.requireNonNull(body).isInterrupted()) throw thrown;
            // A send is repeated, so it must leave no change and no receipt. But its own sends may have left (KEY-11).
            if (isSavedSend() && (calls == null || !calls().hasSentEarly())) throw thrown;
            return new Receipts.Result(null, thrown);
        }
    }

    private AwakeKey wake() throws Exception {
        AwakeKey key = slot().awake;
        if (key == null) slot().awake = key = new AwakeKey(key(), shard, open);
        awake = key;
        if (key.hasObject()) return key;
        shard.host().makeRoom();
        key.wake();
        return key;
    }

    private void sleep() {
        AwakeKey key = slot().awake;
        slot().awake = null;
        if (key != null) key.close();
    }

    Outcome value(@Nullable Object value) {
        if (value instanceof CompletionStage<?>)
            throw new ValueException(
                    ErrorCode.VALUE_IS_A_STAGE,
                    runtime.payloads().name(call) + " returned a CompletionStage. Call join() in the method",
                    null);
        return runtime.payloads().answer(call, value);
    }

    Outcome failed(Throwable thrown) {
        return Invoker.failed(runtime, call, shard.node(), thrown);
    }

    /** Answers when these changes and all earlier ones are saved. */
    void commit(Changes changes, Outcome answer) {
        outcome = answer;
        if (answer instanceof Outcome.Failed(Failure.MayHaveRun lost)) shard.abort(lost.why());
        if (shard.hasEnded() || answered.get()) {
            discard(answer);
            if (answered.get()) runtime.payloads().ended(call); // the call's record may have gone before its body ended
            return;
        }
        if (request instanceof ShardRequest.InTurn && !isInReceipt)
            open.answers().add(call, answer, !isStream(request) || answer instanceof Outcome.Failed, changes);
        open.commits().add(changes, this);
    }

    @Override
    public void saved() {
        if (calls != null) calls().saved();
        answer(Objects.requireNonNull(outcome));
    }

    @Override
    public void refused(RuntimeException cause) {
        answer(failed(new ValueException(
                ErrorCode.SNAPSHOT_TOO_LARGE,
                "The changes of the call could not be saved, and are undone: " + cause.getMessage(),
                cause)));
    }

    /** Only the first answer counts. */
    @SuppressWarnings("ReferenceEquality") // whether the answer is the call's own outcome
    void answer(Outcome given) {
        if (!answered.compareAndSet(false, true)) return;
        if (given != outcome) discard(outcome);
        shard.answered(this);
        runtime.process().ranOn(call, given, arrivedNanos);
    }

    private void discard(@Nullable Outcome unused) {
        if (unused instanceof Outcome.Stored stored) runtime.process().core().discard(stored);
    }

    void interrupt() {
        interrupted = true;
        BodyRun run = body;
        if (run != null) run.interrupt();
    }

    boolean hasRun() {
        return outcome != null;
    }

    void deleteKey() {
        deletesKey = true;
    }

    /** It has the classes of the caller, too. */
    MobulaSession session() {
        return Objects.requireNonNull(running).session();
    }

    synchronized TurnCalls calls() {
        TurnCalls known = calls;
        if (known == null) calls = known = new TurnCalls(this, shard, open.outbox());
        return known;
    }

    /** Whether this is the call that another key waits for. */
    boolean is(ShardRequest.Wait wait) {
        return call.push.task() == wait.number() && call.owner.toString().equals(wait.caller());
    }

    /** The call to another key for which this one waits now. */
    Optional<ShardRequest.Wait> awaited() {
        return Optional.ofNullable(running).flatMap(RunningTask::awaited).flatMap(shard.nestedCalls()::find);
    }

    @Override
    public HostedActor hosted() {
        return Objects.requireNonNull(call.actor);
    }

    @Override
    public ActorSpec spec() {
        return hosted().spec;
    }

    @Override
    public ActorContext context(RunningTask task) {
        return new KeyContext(this, shard, Objects.requireNonNull(awake));
    }

    /** A key keeps its turn while it waits. */
    @Override
    public void callWaits() {}

    @Override
    public void callResumes() {}
}
