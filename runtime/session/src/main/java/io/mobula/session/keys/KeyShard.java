package io.mobula.session.keys;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.ShardRequest;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.keys.ShardTurns;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * One life of a shard. It opens the entries, takes each call from its concurrency group at once, and tells the host of its
 * end. {@link ShardTurns} makes the decisions.
 *
 * <p>A life that cannot go on gives its open calls back. Their callers then repeat them in the next life, in their order
 * (CALL-6).
 *
 * <p>Thread safety: any thread.
 */
final class KeyShard implements ShardRequest.Shard, CallScheduler {

    private static final Logger LOG = LazyLogger.of(KeyShard.class);
    private static final Duration OPEN_PAUSE = Duration.ofSeconds(1);
    private static final int OPEN_ATTEMPTS_PER_WARNING = 60;

    final ShardRequest.Start start;
    private final TurnScheduler turns = new TurnScheduler(this);
    private final NestedCalls nestedCalls = new NestedCalls(turns);
    private final LastErrors errors = new LastErrors();

    /** The event that tells the host why this life leaves. */
    private final AtomicReference<@Nullable HostEvent> leavingEvent = new AtomicReference<>();

    /** The present attempt to open the entries. It is empty if this life will never have them. */
    private volatile CompletableFuture<Optional<OpenShard>> opening = new CompletableFuture<>();

    private volatile @Nullable OpenShard open;
    private @Nullable Life life;
    private @Nullable ShardHost host;
    private @Nullable MobulaSession session;

    KeyShard(ShardRequest.Start start) {
        this.start = start;
    }

    @Override
    public void start(Life begun) {
        life = begun;
        session = begun.session().in(start.namespace());
        begun.hosted().leaveDrainsToActor();
        host = ShardHost.join(this);
        Threads.virtual("mobula-shard-open").start(this::open);
    }

    private void open() {
        for (int attempt = 0; !isLeaving(); attempt++) {
            try {
                Optional<Definition> definition = host().awaitDefinition();
                if (definition.isEmpty()) leave(new HostEvent.ActorExits(life().hosted()));
                else
                    ShardOpening.open(definition.get(), start.index(), life())
                            .ifPresentOrElse(
                                    log -> opened(new OpenShard(this, definition.get(), log)),
                                    () -> abort("another life has taken over its keys"));
                return;
            } catch (RuntimeException failure) {
                if (isLeaving() || life().hosted().isWithdrawn()) return;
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

    private void opened(OpenShard parts) {
        open = parts;
        opening.complete(Optional.of(parts));
        if (turns.hasEnded()) parts.close();
        else parts.timers.start();
        parts.tend();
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
        Optional<Outcome> earlier = parts.answers.ofEarlierLife(call);
        if (earlier.isPresent()) return earlier.get();
        var turn = new KeyTurn(this, parts, call, runtime);
        try {
            turn.read(run);
        } catch (Throwable unreadable) {
            return turn.failed(unreadable);
        }
        if (!(turn.request() instanceof ShardRequest.InTurn)) return new ShardAnswers(this, parts).answer(turn);
        boolean runsNow = turns.arrived(turn);
        tell(new HostEvent.StageReturned(call));
        if (runsNow) turn.runsOn(run);
        run.whenInterrupted(() -> {
            if (!hasEnded()) turns.tell(core -> core.cancelled(turn, System.nanoTime()));
        });
        if (runsNow) turn.run(run);
        return null;
    }

    @Override
    public void forgotten(HostedTask call) {
        OpenShard parts = open;
        if (parts != null && !hasEnded()) parts.answers.acknowledged(call);
    }

    /** Whether nothing may be saved any more. Ends the life if the directory has withdrawn it. */
    boolean hasEnded() {
        if (life().hosted().isWithdrawn()) abort("the directory has withdrawn it");
        // A closing process ends the waits of its calls, which would then save half of their changes.
        else if (process().isClosing()) end(Optional.empty());
        return turns.hasEnded();
    }

    /** Ends this life when its running calls are saved, and their calls to other keys have ended (KEY-4). */
    void leave(HostEvent how) {
        if (!leavingEvent.compareAndSet(null, how) || !turns.ask(core -> core.beginToLeave(System.nanoTime()))) return;
        opening.complete(Optional.empty());
        var _ = process().timers().after(ShardTurns.MAX_LEAVING.toNanos(), this::tick);
    }

    void reportLeaving() {
        tellWhenMade(Objects.requireNonNull(leavingEvent.get()));
    }

    /** Ends this life at once. Nothing more is saved. */
    void abort(String why) {
        end(Optional.of(new HostEvent.ActorLost(life().hosted(), why)));
    }

    private void end(Optional<HostEvent> report) {
        if (!turns.ask(ShardTurns::end)) return;
        opening.complete(Optional.empty());
        OpenShard parts = open;
        if (parts != null) parts.close();
        nestedCalls.close();
        report.ifPresent(this::tellWhenMade);
        turns.tell(ShardTurns::left);
    }

    @Override
    public void close() {
        end(Optional.empty());
        host().remove(this);
    }

    /** The answer after which the caller repeats its call in the next life. */
    Outcome repeat() {
        return new Outcome.Failed(new Failure.MayHaveRun(process().self(), name() + " has moved"));
    }

    private void tick() {
        OpenShard parts = open;
        var limits = new ShardTurns.Limits(
                parts == null ? Long.MAX_VALUE : parts.definition.callTimeoutNanos(),
                process().overdue().grace().toNanos());
        turns.tell(core -> core.ticked(limits, System.nanoTime()));
    }

    /** Does the work that is due by the clock. The keys that have been idle since this time go to sleep. */
    void tend(long idleSinceNanos) {
        tick();
        turns.tell(core -> core.sleepIdleSince(idleSinceNanos));
        OpenShard parts = open;
        if (parts != null) parts.tend();
    }

    TurnScheduler turns() {
        return turns;
    }

    NestedCalls nestedCalls() {
        return nestedCalls;
    }

    LastErrors errors() {
        return errors;
    }

    /** The number of saved calls to other keys that have not succeeded yet. */
    long unfinishedSends() {
        OpenShard parts = open;
        return parts == null
                ? 0
                : parts.store().withPrefix(KeyEntries.OPEN_CALLS).count();
    }

    StateStorage storage() {
        return StateStorage.of(session().runtime());
    }

    /** Names the set of processes in which ids are unique: each embedded program counts its own from one. */
    String callers() {
        return storage().isEmbedded() ? storage().program() : "";
    }

    /** For a call whose ref nobody has. After the end of this life, the next one sends it again. */
    void logFailure(CellRef<?> call, CalledKey receiver) {
        call.cell.onEnd(_ -> {
            if (!turns.hasEnded()) ActorRoute.logFailure(call, receiver::describe);
        });
    }

    boolean isRemoved(GroupName other) {
        return Definition.find(storage().journal(), other).isEmpty();
    }

    boolean isLeaving() {
        return turns.life() != ShardTurns.Life.SERVING;
    }

    Life life() {
        return Objects.requireNonNull(life);
    }

    ShardHost host() {
        return Objects.requireNonNull(host);
    }

    /** A session of the actors' job, with the namespace of their name. Its work outlives the program that has defined them. */
    MobulaSession session() {
        return Objects.requireNonNull(session);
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

    LocalProcess process() {
        return session().runtime().process();
    }

    private void tellWhenMade(HostEvent event) {
        var _ = life().made().thenRun(() -> tell(event));
    }

    private void tell(HostEvent event) {
        process().core().host().accept(event);
    }
}
