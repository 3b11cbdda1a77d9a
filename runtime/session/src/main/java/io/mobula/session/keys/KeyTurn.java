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
import io.mobula.session.RunningTask;
import io.mobula.session.host.Invoker;
import java.io.Serializable;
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

    private KeyQueues.@Nullable Slot slot;
    private volatile @Nullable BodyRun body;
    private volatile @Nullable RunningTask running;
    private volatile @Nullable AwakeKey awake;
    private volatile @Nullable Outcome outcome;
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

    int level() {
        return switch (Objects.requireNonNull(request)) {
            case ShardRequest.Call called -> called.level();
            case ShardRequest.Delete deletion -> deletion.level();
            default -> ShardActors.TASK_LEVEL;
        };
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
        Outcome result = null;
        Runnable applied = () -> {};
        try {
            result = task.in(this::perform);
            if (deletesKey) changes = KeyEntries.removal(open.store(), key());
            else if (awake != null) applied = awake.addChanges(changes);
        } catch (Throwable notSaved) {
            changes = new Changes();
            discard(result);
            result = failed(notSaved);
            sleep();
        }
        if (deletesKey) sleep();
        commit(changes, result);
        applied.run();
    }

    /** An exception means that the key's object must not be saved. */
    private Outcome perform() throws Exception {
        return switch (Objects.requireNonNull(request)) {
            case ShardRequest.Call called -> invoke(called.body());
            case ShardRequest.Fire timer -> fire(timer);
            default -> {
                deletesKey = true;
                yield value(null);
            }
        };
    }

    /** After an exception nothing is saved, so the timer stays set and fires again (KEY-5). */
    private Outcome fire(ShardRequest.Fire timer) throws Exception {
        if (!KeyEntries.findTimer(open.store(), key(), timer.timer()).equals(Optional.of(timer))) return value(null);
        // A timer that the factory sets under this name is the one that fires now.
        wake().setTimer(timer.timer(), OptionalLong.empty());
        ((TimerListener) wake().object()).onTimer(timer.timer());
        return value(null);
    }

    @SuppressWarnings("unchecked") // a wrong class fails in the body
    private Outcome invoke(Serializable function) throws Exception {
        Object object = wake().object();
        try {
            if (function instanceof ActorCall<?, ?> withResult)
                return value(((ActorCall<Object, ?>) withResult).on(object));
            ((ActorAction<Object>) function).on(object);
            return value(null);
        } catch (Throwable thrown) {
            // An interrupt can stop the body at any wait, so its changes may be half done.
            if (Objects.requireNonNull(body).isInterrupted()) throw thrown;
            return failed(thrown);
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
    void commit(Changes changes, Outcome result) {
        outcome = result;
        if (result instanceof Outcome.Failed(Failure.MayHaveRun lost)) shard.abort(lost.why());
        if (shard.hasEnded() || answered.get()) {
            discard(result);
            return;
        }
        if (request instanceof ShardRequest.InTurn) {
            boolean isStream = request instanceof ShardRequest.Call c && c.body() instanceof Bodies.StreamedCall;
            open.answers().add(call, result, !isStream || result instanceof Outcome.Failed, changes);
        }
        open.commits().add(changes, this);
    }

    @Override
    public void saved() {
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

    NestedCalls nestedCalls() {
        return Objects.requireNonNull(awake).nestedCalls();
    }

    /** Whether this is the call that another key waits for. */
    boolean is(ShardRequest.Wait wait) {
        return call.push.task() == wait.number() && call.owner.toString().equals(wait.caller());
    }

    /** The call to another key for which this one waits now. */
    Optional<ShardRequest.Wait> awaited() {
        RunningTask task = running;
        AwakeKey key = awake;
        return task == null || key == null
                ? Optional.empty()
                : task.awaited().flatMap(cell -> key.nestedCalls().find(cell));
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
