package io.mobula.session.keys;

import com.google.protobuf.ByteString;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ObjectLostException;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Changes;
import io.mobula.entries.EntryLog;
import io.mobula.executor.BodyRun;
import io.mobula.process.LocalProcess;
import io.mobula.session.ActorRoute;
import io.mobula.session.CellRef;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.host.CallScheduler;
import io.mobula.session.host.Invoker;
import io.mobula.session.state.StateStorage;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One life of a shard. It takes each call from its concurrency group at once, and runs it when its key is free.
 *
 * <p>A life that cannot go on answers its open calls with {@link Failure.MayHaveRun}. Their callers then repeat them in the
 * next life, in their order (CALL-6).
 *
 * <p>Thread safety: any thread.
 */
final class KeyShard implements ShardRequest.Shard, CallScheduler {
    /** How long running calls may keep a shard from moving. Its other keys wait meanwhile. */
    static final Duration MAX_LEAVING = Duration.ofSeconds(10);

    private static final Logger LOG = LazyLogger.of(KeyShard.class);
    private static final Duration OPEN_PAUSE = Duration.ofSeconds(1);
    private static final int OPEN_ATTEMPTS_PER_WARNING = 60;

    final ShardRequest.Start start;
    private final KeyQueues queues = new KeyQueues();
    private final NestedCalls nestedCalls = new NestedCalls(queues);
    private final Set<KeyTurn> unanswered = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean leaving = new AtomicBoolean();
    private final AtomicBoolean ended = new AtomicBoolean();

    /** The present attempt to open the entries. It is empty if this life will never have them. */
    private volatile CompletableFuture<Optional<OpenShard>> opening = new CompletableFuture<>();

    private volatile @Nullable OpenShard open;
    private @Nullable Life life;
    private @Nullable ShardHost host;

    KeyShard(ShardRequest.Start start) {
        this.start = start;
    }

    @Override
    public void start(Life begun) {
        life = begun;
        begun.hosted().leaveDrainsToActor();
        host = ShardHost.join(this);
        Threads.virtual("mobula-shard-open").start(this::open);
    }

    private void open() {
        for (int attempt = 0; !leaving.get(); attempt++) {
            try {
                Optional<Definition> definition = host().awaitDefinition();
                if (definition.isEmpty()) leave(new HostEvent.ActorExits(life().hosted()));
                else
                    ShardOpening.open(definition.get(), start.index(), life())
                            .ifPresentOrElse(this::opened, () -> abort("another life has taken over its keys"));
                return;
            } catch (RuntimeException failure) {
                if (leaving.get() || life().hosted().isWithdrawn()) return;
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                if (attempt % OPEN_ATTEMPTS_PER_WARNING == 0)
                    LOG.warn("{} cannot open the state of its keys yet: {}", name(), String.valueOf(cause));
                // Calls wait for the nodes that have the files, as those of a restorable actor do (SNAP-8).
                CompletableFuture<Optional<OpenShard>> failed = opening;
                if (!(cause instanceof ObjectLostException)) failed.completeExceptionally(cause);
                LockSupport.parkNanos(OPEN_PAUSE.toNanos());
                if (failed.isCompletedExceptionally()) opening = new CompletableFuture<>();
            }
        }
        opening.complete(Optional.empty());
    }

    private void opened(EntryLog log) {
        var commits = new ShardCommits(log, this::abort);
        var answers = new SavedAnswers(log.store(), callers(), commits::removeLater);
        var parts = new OpenShard(
                commits,
                answers,
                new ShardTimers(this, log.store()),
                new Outbox(this, commits),
                new Receipts(this, commits));
        open = parts;
        opening.complete(Optional.of(parts));
        if (ended.get()) parts.close();
        else parts.timers().start();
        parts.outbox().tend();
    }

    @Override
    public @Nullable Outcome call(HostedTask call, JobRuntime runtime, BodyRun run) {
        if (ShardRequest.Ping.is(runtime.payloads().code(call)))
            return runtime.payloads().answer(call, true);
        OpenShard parts = open;
        try {
            if (parts == null) parts = opening.get().orElse(null);
        } catch (InterruptedException cancelled) {
            return hasEnded() ? repeat() : new Outcome.Failed(new Failure.Cancelled());
        } catch (ExecutionException failure) {
            return Invoker.failed(runtime, call, node(), Objects.requireNonNull(failure.getCause()));
        }
        if (parts == null || hasEnded()) return repeat();
        Optional<Outcome> earlier = parts.answers().ofEarlierLife(call);
        if (earlier.isPresent()) return earlier.get();
        var turn = new KeyTurn(this, parts, call, runtime);
        ShardRequest request;
        try {
            request = turn.read(run);
        } catch (Throwable unreadable) {
            return turn.failed(unreadable);
        }
        if (request instanceof ShardRequest.FindWait find) return turn.value(Deadlocks.next(this, find.of()));
        unanswered.add(turn);
        // The commit of a question shows that this life still owns the keys.
        switch (request) {
            case ShardRequest.ListKeys page ->
                turn.commit(new Changes(), turn.value(KeyEntries.keys(parts.store(), page)));
            case ShardRequest.Inspect(String key) ->
                turn.commit(new Changes(), turn.value(KeyInspection.of(this, parts.store(), key)));
            case ShardRequest.ListFailedSends(String key) ->
                turn.commit(new Changes(), turn.value(KeyInspection.failedSends(parts.store(), key)));
            case ShardRequest.Release release -> turn.commit(Receipts.removal(release), turn.value(null));
            case ShardRequest.ForgetRead(String id) ->
                turn.commit(new Changes(), turn.value(parts.receipts().forgetRead(id)));
            default -> enter(turn, call, run);
        }
        if (!(request instanceof ShardRequest.InTurn) && hasEnded()) turn.answer(repeat());
        return null;
    }

    private void enter(KeyTurn turn, HostedTask call, BodyRun run) {
        KeyQueues.Entered entered = queues.enter(turn);
        tell(new HostEvent.StageReturned(call));
        switch (entered) {
            case HAS_TURN -> {
                run.whenInterrupted(this::hasEnded);
                run(turn, run);
            }
            case WAITS -> run.whenInterrupted(() -> interrupted(turn));
            case REFUSED -> turn.answer(repeat());
        }
    }

    private void run(KeyTurn turn, BodyRun run) {
        try {
            turn.run(run);
        } finally {
            pass(turn.slot());
        }
    }

    private void pass(KeyQueues.Slot slot) {
        if (ended.get()) closeObject(slot);
        queues.pass(slot).ifPresent(next -> process().runner().start(run -> run(next, run)));
    }

    /** The call was cancelled, its caller has died, or the life was withdrawn. */
    private void interrupted(KeyTurn turn) {
        if (hasEnded()) return;
        if (queues.withdraw(turn)) turn.answer(new Outcome.Failed(new Failure.Cancelled()));
        else turn.interrupt();
    }

    @Override
    public void forgotten(HostedTask call) {
        OpenShard parts = open;
        if (parts != null && !hasEnded()) parts.answers().acknowledged(call);
    }

    void answered(KeyTurn turn) {
        unanswered.remove(turn);
    }

    /** Whether nothing may be saved any more. Ends the life if the directory has withdrawn it. */
    @CanIgnoreReturnValue
    boolean hasEnded() {
        if (life().hosted().isWithdrawn()) abort("the directory has withdrawn it");
        // A closing process ends the waits of its calls, which would then save half of their changes.
        else if (isProcessClosing() && stop()) returnCalls();
        return ended.get();
    }

    /** Ends this life when its running calls are saved, and their calls to other keys have ended. The calls that have not started go back to their callers. */
    void leave(HostEvent how) {
        if (!leaving.compareAndSet(false, true)) return;
        opening.complete(Optional.empty());
        Runnable end = () -> {
            tellWhenMade(how);
            queues.close().forEach(turn -> turn.answer(repeat()));
        };
        var _ = queues.finish().thenRunAsync(end, Threads.virtual("mobula-shard-end")::start);
        var _ = process().timers().after(MAX_LEAVING.toNanos(), () -> leaveLate(how));
    }

    private void leaveLate(HostEvent how) {
        if (ended.get()) return;
        tellWhenMade(how);
        abort("a call kept it from moving");
    }

    /** Ends this life at once. Nothing more is saved. */
    void abort(String why) {
        if (!stop()) return;
        tellWhenMade(new HostEvent.ActorLost(life().hosted(), why));
        returnCalls();
    }

    private void returnCalls() {
        for (KeyTurn turn : unanswered) {
            turn.answer(repeat());
            turn.interrupt();
        }
    }

    private boolean stop() {
        if (!ended.compareAndSet(false, true)) return false;
        leaving.set(true);
        opening.complete(Optional.empty());
        OpenShard parts = open;
        if (parts != null) parts.close();
        nestedCalls.close();
        queues.close().forEach(turn -> turn.answer(repeat()));
        return true;
    }

    @Override
    public void close() {
        var _ = stop();
        host().remove(this);
        queues.takeIdleSince(System.nanoTime()).forEach(this::pass);
    }

    private Outcome repeat() {
        return new Outcome.Failed(new Failure.MayHaveRun(process().self(), name() + " has moved"));
    }

    /** Lets the keys sleep that have been idle since before this time, and drops answers that nobody will ask for. */
    void tidy(long idleSinceNanos) {
        sleep(queues.takeIdleSince(idleSinceNanos));
        OpenShard parts = open;
        if (parts == null) return;
        parts.answers().dropThoseOf(life().isDead());
        parts.receipts().removeExpired();
        parts.outbox().tend();
    }

    void sleepOldest() {
        sleep(queues.takeOldest());
    }

    private void sleep(List<KeyQueues.Slot> slots) {
        for (KeyQueues.Slot slot : slots) {
            Runnable sleep = () -> {
                closeObject(slot);
                pass(slot);
            };
            if (slot.awake != null && slot.awake.isCloseable())
                process().runner().start(_ -> sleep.run());
            else sleep.run();
        }
    }

    private static void closeObject(KeyQueues.Slot slot) {
        AwakeKey awake = slot.awake;
        slot.awake = null;
        if (awake != null) awake.close();
    }

    Collection<KeyTurn> unanswered() {
        return unanswered;
    }

    KeyQueues queues() {
        return queues;
    }

    NestedCalls nestedCalls() {
        return nestedCalls;
    }

    StateStorage storage() {
        return StateStorage.of(session().runtime());
    }

    /** Names the set of processes in which ids are unique: each embedded program counts its own from one. */
    String callers() {
        return storage().isEmbedded() ? storage().program() : "";
    }

    /** Empty for a value that cannot outlive this process, such as one with a ref. */
    Optional<ByteString> tryToEncode(Object value) {
        try {
            return Optional.of(ByteString.copyFrom(storage().encodeState(value)));
        } catch (ValueException | CaptureException cannotBeSaved) {
            return Optional.empty();
        }
    }

    /** @param classes a session with the classes of the value */
    Object decode(ByteString saved, MobulaSession classes) {
        return Objects.requireNonNull(storage().loadState(new SavedValue(saved.toByteArray(), List.of()), classes));
    }

    /** For a call whose ref nobody has. After the end of this life, the next one sends it again. */
    void logFailure(CellRef<?> call) {
        call.cell.onEnd(_ -> {
            if (!ended.get()) ActorRoute.logFailure(call);
        });
    }

    boolean isRemoved(GroupName other) {
        return Definition.find(storage().journal(), other).isEmpty();
    }

    boolean isProcessClosing() {
        return process().isClosing();
    }

    boolean isLeaving() {
        return leaving.get();
    }

    Life life() {
        return Objects.requireNonNull(life);
    }

    ShardHost host() {
        return Objects.requireNonNull(host);
    }

    /** A session of the actors' job, with the namespace of their name. Its work outlives the program that has defined them. */
    MobulaSession session() {
        return life().session().in(start.namespace());
    }

    String node() {
        return life().node();
    }

    GroupName group() {
        return new GroupName(start.namespace(), start.name());
    }

    String describe(String key) {
        return group().describe(key);
    }

    private String name() {
        return "Shard " + start.index() + " of the " + group();
    }

    private LocalProcess process() {
        return life().session().runtime().process();
    }

    private void tellWhenMade(HostEvent event) {
        var _ = life().made().thenRun(() -> tell(event));
    }

    private void tell(HostEvent event) {
        process().core().host().accept(event);
    }
}
