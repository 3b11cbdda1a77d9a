package io.mobula.run.exec;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.SetUse;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepKind;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.partition.PartitionSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The position of one thread in a run: the path under which its steps are named, the options that they inherit, and the
 * steps to undo if the scope fails.
 *
 * <p>A scope also knows the newest generation among the steps that came before it. A recorded step of an older
 * generation was computed from results that a retry has since replaced, so it runs again.
 *
 * <p>Thread safety: one thread; others get a {@link #fork}.
 */
public final class Scope {
    /** Undoes the effect of a step. */
    interface Undo {
        void run(Scope failed);
    }

    final LiveRun run;
    final Class<?> program;
    // These change only in the method that has made the scope.
    Cancellation cancellation;
    TaskOptions options = TaskOptions.DEFAULTS;
    Deque<Undo> undos;
    /** The pools in which this scope or one around it has a slot; steps within need no further one. */
    Set<String> pools = Set.of();
    /** Hears early of a failure with which this scope is certain to end. See {@link FailureGuard}. */
    Consumer<StepFailure> willFail = FailureGuard.NOBODY;

    /** The path of the innermost round of a loop around this scope; empty outside loops. */
    String round = "";
    /** Whether plain code further out has recorded steps that come after this scope. */
    boolean recordedFollow;
    /** Set in a dry run that passes unfinished steps with {@link StandIns}. It is called for each such step. */
    @Nullable
    Runnable lookAhead;

    /** The use of sets by the durable function around this scope; empty outside plain code. */
    Optional<SetUse> setUse = Optional.empty();

    /** The partitions of the steps in this scope that produce no asset. */
    Optional<PartitionSet> partitions = Optional.empty();

    /** The catalog of the workflow around this scope. */
    Optional<AssetPlaces> places = Optional.empty();

    ProducerScope producer = ProducerScope.NONE;

    private String path = "";
    private AtomicInteger generation;
    private EarlierWork earlierWork;

    private Scope(
            LiveRun run,
            Class<?> program,
            Cancellation cancellation,
            Deque<Undo> undos,
            AtomicInteger generation,
            EarlierWork earlierWork) {
        this.run = run;
        this.program = program;
        this.cancellation = cancellation;
        this.undos = undos;
        this.generation = generation;
        this.earlierWork = earlierWork;
    }

    static Scope root(LiveRun run, Class<?> program, Cancellation cancellation) {
        return new Scope(
                run, program, cancellation, new ConcurrentLinkedDeque<>(), new AtomicInteger(), new EarlierWork());
    }

    public String path() {
        return path;
    }

    public RunSummary.Identity runIdentity() {
        return run.identity;
    }

    public Instant scheduledFor() {
        return Instant.ofEpochMilli(run.start.scheduledForMillis());
    }

    public StoredCause cause() {
        return StoredCause.load(run.start.cause(), values());
    }

    public String runId() {
        return run.id;
    }

    /**
     * Tells the run from others with its id. Two projects with the same schedule can start runs with the same id in the
     * same millisecond.
     */
    public String runOrigin() {
        return ProjectJournal.prefix(run.services.storage().project()) + run.identity.startedMillis();
    }

    /** Tells the effect of this scope's task from those of other runs with its id, and from its earlier effects. */
    String effectId(RunEvent.Step task) {
        return runOrigin() + " " + task.repeats();
    }

    public Instant clock() {
        return Instant.ofEpochMilli(run.now());
    }

    public Values values() {
        return Values.waitingForNodes(run.services.storage(), program.getClassLoader());
    }

    /** Saves a value that is not the result of a step, and keeps its files with the run. */
    public Value save(@Nullable Object value, String name) {
        return KeptValues.keep(this, () -> values().save(value, name));
    }

    /** The list of these values. It has no value itself if one of them stands for a marked step. */
    public Value gather(List<Value> items) {
        return items.stream()
                .filter(StepMarks::isPlaceholder)
                .findFirst()
                .orElseGet(() -> KeptValues.keep(this, () -> values().gather(items, "the results of " + path)));
    }

    /**
     * Loads a value. A value that cannot be read ends the run, so that user code does not take that for the failure of
     * a step.
     */
    public @Nullable Object load(Value value) {
        if (StepMarks.isPlaceholder(value)) throw run.halt(StepMarks.failure(path, value));
        try {
            return values().load(value);
        } catch (MobulaException unreadable) {
            throw run.halt(values().failure(path, unreadable));
        }
    }

    /** Identifies a captured value or an item for the check of a replay. */
    public Digest digest(@Nullable Object value) {
        return run.digests.of(value, values());
    }

    /**
     * Identifies a saved value for the check of a replay.
     *
     * @param isDerived whether the decider has computed it, and so computes it again in a replay
     */
    public Digest digest(Value value, boolean isDerived) {
        return run.digests.of(value, isDerived, values());
    }

    /** A scope for work that runs beside this one's. */
    public Scope fork() {
        Scope copy = withOwnWork();
        copy.generation = new AtomicInteger(generation.get());
        return copy;
    }

    public EarlierWork earlierWork() {
        return earlierWork;
    }

    /** A scope whose work counts in this one only when it is {@linkplain EarlierWork#add added}. */
    Scope withOwnWork() {
        Scope copy = at(path);
        copy.earlierWork = earlierWork.fork();
        return copy;
    }

    /** Notes that the next steps come after the steps of another scope. */
    public void follow(Scope earlier) {
        follow(earlier.generation.get());
    }

    /** Starts a thread of the run. */
    public void spawn(Runnable work) {
        run.spawn(work);
    }

    /**
     * Waits for the future even if the scope is cancelled. Use it for work that ends by itself after a cancel, such as
     * another thread of the run.
     */
    @CanIgnoreReturnValue
    public <T> T join(CompletableFuture<T> future) {
        var _ = run.life.await(future, run.hooks());
        run.checkAlive();
        return future.join();
    }

    /**
     * Runs steps in an inner scope with the given path. If they fail, those that have succeeded are undone, the latest
     * first. Otherwise this scope takes over that duty.
     */
    @CanIgnoreReturnValue
    public <T extends @Nullable Object> T nested(String innerPath, Function<Scope, T> body) {
        Scope inner = at(innerPath).withOwnUndos();
        try {
            T result = body.apply(inner);
            undos.addAll(inner.undos);
            return result;
        } catch (StepFailure failure) {
            var failures = new ArrayList<>(List.of(failure));
            if (!inner.undos.isEmpty())
                failures.add(
                        new StepFailure(new Ending.Failed(failure.failure(), List.of(StepPaths.undone(innerPath)))));
            // After a cancel, the run as a whole counts as the scope that has failed.
            Scope failed = failure.isCancel() && run.isCancelled() ? inner.at("") : inner;
            for (Undo undo : inner.undos.reversed()) {
                try {
                    undo.run(failed.forCleanup());
                } catch (StepFailure alsoFailed) {
                    failures.add(alsoFailed);
                }
            }
            throw StepFailure.combine(innerPath, failures);
        }
    }

    Scope at(String innerPath) {
        var copy = new Scope(run, program, cancellation, undos, generation, earlierWork);
        copy.options = options;
        copy.pools = pools;
        copy.places = places;
        copy.producer = producer;
        copy.round = round;
        copy.setUse = setUse;
        copy.partitions = partitions;
        copy.recordedFollow = recordedFollow;
        copy.lookAhead = lookAhead;
        copy.willFail = willFail;
        copy.path = innerPath;
        return copy;
    }

    public Scope with(TaskOptions more) {
        Scope copy = at(path);
        copy.options = more.inScopeWith(options);
        return copy;
    }

    /** A scope whose steps have the run's partition of this set, unless they produce assets. */
    public Scope partitionedBy(PartitionSet set) {
        Scope copy = at(path);
        copy.partitions = Optional.of(set);
        return copy;
    }

    public Scope withCatalog(AssetPlaces catalog) {
        Scope copy = at(path);
        copy.places = Optional.of(catalog);
        return copy;
    }

    public boolean hasCatalog() {
        return places.isPresent();
    }

    public Scope inFunction(SetUse use) {
        Scope copy = at(path);
        copy.setUse = Optional.of(use);
        return copy;
    }

    Scope with(Cancellation other) {
        Scope copy = at(path);
        copy.cancellation = other;
        return copy;
    }

    Scope holding(String pool) {
        Scope copy = at(path);
        copy.pools = new HashSet<>(pools);
        copy.pools.add(pool);
        return copy;
    }

    Scope withOwnUndos() {
        Scope copy = at(path);
        copy.undos = new ConcurrentLinkedDeque<>();
        return copy;
    }

    /** A scope whose steps run even after a cancel, and inherit no options: a cached cleanup would not clean up. */
    Scope forCleanup() {
        Scope copy = with(run.life);
        copy.options = TaskOptions.DEFAULTS;
        return copy;
    }

    void follow(int stepGeneration) {
        generation.accumulateAndGet(stepGeneration, Math::max);
    }

    int generation() {
        return generation.get();
    }

    void setGeneration(int ofEarlierSteps) {
        generation.set(ofEarlierSteps);
    }

    boolean isCurrent(int stepGeneration) {
        return stepGeneration >= generation.get();
    }

    /**
     * The recorded state of a step, if it still counts. Ends the run if it differs from the expected step.
     *
     * @param body empty for a step without one
     */
    Optional<StepHistory> recorded(String stepPath, RunEvent.Step expected, Optional<TaskCode> body) {
        run.checkAlive();
        StepHistory step = run.history.take(stepPath).orElse(null);
        if (step == null || step.kind() == StepKind.SKIPPED) return Optional.empty();
        if (!isCurrent(step.began().generation())) {
            run.history.noteDiscarded(step);
            return Optional.empty();
        }
        if (!run.replay.check(this, step, expected, body)) return Optional.empty();
        if (!step.kind().isGuard()) follow(step.began().generation());
        return Optional.of(step);
    }

    /** The beginning of a new step, still to be written. Throws if the scope was cancelled. */
    StepHistory begin(String stepPath, RunEvent.Step step) {
        checkNotCancelled(stepPath);
        if (!step.kind().isGuard()) {
            run.replay.add(stepPath);
            if (lookAhead == null && !run.hooks().mayBegin(run.identity, stepPath)) stop();
            follow(run.generation);
        }
        return StepHistory.of(new RunEvent.Began(stepPath, step, run.generation, 1, run.now()));
    }

    /** The recorded state of a step that needs no host, or else its beginning. */
    StepHistory open(String stepPath, StepKind kind, String detail) {
        return open(stepPath, RunEvent.Step.local(kind, detail));
    }

    StepHistory open(String stepPath, RunEvent.Step expected) {
        return recorded(stepPath, expected, Optional.empty()).orElseGet(() -> {
            StepHistory step = begin(stepPath, expected);
            run.writer.append(step.began());
            return step;
        });
    }

    RunEvent.Succeeded success(String stepPath, Value value) {
        return new RunEvent.Succeeded(stepPath, value, false, run.now());
    }

    /** Records that a step has failed with no retry left, and returns the exception to throw. */
    @CanIgnoreReturnValue
    StepFailure fail(Failure failure) {
        run.writer.append(new RunEvent.Failed(failure.step(), failure, OptionalLong.empty(), run.now()));
        return new StepFailure(failure);
    }

    /** The value of a step that has ended. Throws its failure. */
    @CanIgnoreReturnValue
    static Value result(StepHistory ended) {
        if (ended.last() instanceof RunEvent.Succeeded succeeded) return succeeded.value();
        throw new StepFailure(ended.failure().orElseThrow());
    }

    /** Blocks until the run is abandoned, and then ends this thread. */
    void stop() {
        join(new CompletableFuture<Boolean>());
    }

    void checkNotCancelled(String stepPath) {
        run.checkAlive();
        if (cancellation.isCancelled()) throw new StepFailure(Failure.cancelled(stepPath));
    }

    /** Waits for the future. Returns false if the scope is cancelled first. */
    boolean await(CompletableFuture<?> future) {
        boolean done = !cancellation.isCancelled() && cancellation.await(future, run.hooks());
        run.checkAlive();
        return done;
    }

    /** Waits until the given time. Returns false if the scope is cancelled first. */
    boolean awaitTime(long atMillis) {
        return awaitTimer(run.services.timers().at(atMillis));
    }

    /** Waits for the timer, and then removes it. Returns false if the scope is cancelled first. */
    boolean awaitTimer(CompletableFuture<Boolean> timer) {
        try {
            return await(timer);
        } finally {
            timer.complete(false);
        }
    }
}
