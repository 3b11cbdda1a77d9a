package io.mobula.run.exec;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.cache.ArgumentDigests;
import io.mobula.run.core.AttemptId;
import io.mobula.run.core.Request;
import io.mobula.run.host.Hosts;
import io.mobula.run.host.Result;
import io.mobula.run.host.Threads;
import io.mobula.run.host.Work;
import io.mobula.run.log.Commands;
import io.mobula.run.log.CopiedEvents;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.PoolTicket;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunHistory;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.RunSummary.State;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.record.RecordJournal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A run in the memory of its decider, from its loading until it ends or is given up. Thread safety: any thread. */
public final class LiveRun {
    final Services services;
    final RunSummary.Identity identity;
    final String id;
    final String program;
    final RunCommand.Start start;
    final int generation;
    /** The generations before this one are copied from another run. */
    final int firstOwnGeneration;
    /** The retries of the run. The one at position n has ended generation n. */
    final List<RunCommand.Restart> restarts;

    final RunHistory history;
    final Replay replay;
    final StepMarks marks;
    final ValueDigests digests;
    final RunIdReaders idReaders;
    final RunWriter writer;
    final Optional<RunTrace> trace;
    final SignalInbox signals;
    final RunAssets assets;
    final RunWarnings warnings;
    final LeftOutSteps leftOut = new LeftOutSteps();
    final ArgumentDigests argumentDigests = new ArgumentDigests();
    final RetryPauses retryPauses = new RetryPauses();
    /** Cancelled when the run ends here in any way. Only this cancels cleanup steps. */
    final Cancellation life = new Cancellation();
    /** Attempts that the hosts know and whose ends are not yet in the journal. */
    final Set<AttemptId> attempts = ConcurrentHashMap.newKeySet();
    /** The pool of each step that holds a slot or waits for one. */
    final Map<AttemptId, String> slots = new ConcurrentHashMap<>();

    /** The lock that keeps a thread from taking an attempt or a slot after {@link #release}. */
    private final Object acquireLock = new Object();

    private final RunStore store;
    private final RunCommand.Define definition;
    private final Cancellation cancellation = new Cancellation();
    private final CompletableFuture<Boolean> gone = new CompletableFuture<>();
    private final AtomicBoolean ending = new AtomicBoolean();
    private volatile CompletableFuture<Boolean> unpaused = CompletableFuture.completedFuture(true);
    private long commandsRead;
    private boolean killed;
    private volatile boolean halted;

    /** Reads the run from the journal. */
    public LiveRun(Services services, RunStore store, RunStore.Stored stored) {
        this.services = services;
        this.store = store;
        this.identity = stored.summary().identity();
        this.id = identity.id();
        this.program = stored.summary().program();
        this.assets = new RunAssets(RecordJournal.of(services.storage()));
        this.warnings = new RunWarnings(store, id);
        Commands commands = store.commands(id);
        if (commands.origin().isPresent() && !services.hooks().isDryRun())
            new CopiedEvents(store, services.storage()).finish(id);
        this.marks = new StepMarks(commands);
        this.digests = new ValueDigests(id, commands.ofType(RunCommand.CopiedFrom.class));
        this.idReaders = new RunIdReaders(commands);
        this.start = commands.start();
        this.definition = commands.definition();
        this.restarts = commands.restarts();
        this.generation = restarts.size();
        this.firstOwnGeneration = generation - commands.ownRestarts().size();
        this.trace = RunTrace.of(services.tracer(), stored.summary(), commands);
        this.writer = new RunWriter(store, stored, services, trace, this::leave, attempts::size);
        this.history = store.history(id, commands);
        this.signals = new SignalInbox(history);
        this.replay = new Replay(this);
        history.steps().forEach(this::inherit);
        int restartsAhead = generation;
        for (RunCommand command : commands.all()) {
            if (command instanceof RunCommand.Restart) restartsAhead--;
            if (restartsAhead == 0 || command instanceof RunCommand.Send) apply(command);
        }
        // The cancel of a sweep that a program has held is only in its summary.
        if (stored.summary().state() == State.CANCELLING) apply(RunCommand.Control.CANCEL);
        commandsRead = commands.all().size();
    }

    /** The registered version whose code the run executes. */
    Optional<Integer> version() {
        return definition.version();
    }

    private void inherit(StepHistory step) {
        if (trace.isPresent()) trace.get().inherit(step);
        if (step.isOpen() && step.kind().runsOnHost()) {
            attempts.add(attempt(step));
            LocationWrites.inherit(this, step.began());
        }
        assets.inherit(step);
        leftOut.inherit(step);
        if (PoolTicket.holdsSlot(step, program)) {
            String pool = PoolTicket.of(step).countedPool();
            if (services.pools().inherit(pool, attempt(step))) slots.put(attempt(step), pool);
        }
    }

    /** The attempts that hosts may still hold. */
    public Set<AttemptId> openAttempts() {
        return Set.copyOf(attempts);
    }

    /** Completes when the run has ended, or has become the run of another decider. */
    public CompletableFuture<Boolean> gone() {
        return gone;
    }

    public Replay replay() {
        return replay;
    }

    public boolean isEnding() {
        return ending.get();
    }

    public String id() {
        return id;
    }

    /** Executes the run on a thread of its own. The future completes when its code is known to fit its history, or the run is gone. */
    public synchronized CompletableFuture<Boolean> execute(
            Function<String, Class<?>> classes, RunProgram.Loader programs, Replay.Rehearsal rehearsal) {
        publishState();
        CompletableFuture<Boolean> checked = gone.copy();
        spawn(() -> {
            Class<?> owner = classes.apply(definition.ownerClass());
            Thread.currentThread().setContextClassLoader(owner.getClassLoader());
            Scope root = Scope.root(this, owner, cancellation);
            RunProgram code = programs.load(definition, root.values());
            replay.begin(root, code, rehearsal);
            checked.complete(true);
            try {
                Value result = root.nested("", scope -> code.run(scope, input(scope)));
                Optional<Failure> missed = replay.missed("");
                if (missed.isPresent()) halt(missed.get());
                else end(new Ending.Succeeded(StepMarks.isPlaceholder(result) ? Value.NOTHING : result));
            } catch (StepFailure failure) {
                end(failure.ending());
            }
        });
        return checked;
    }

    private Value input(Scope root) {
        if (!start.isJson()) return start.input();
        String json = (String) Objects.requireNonNull(root.load(start.input()));
        Object input;
        try {
            input = JsonInput.of(start.inputType(), root.program.getClassLoader())
                    .convert(json);
        } catch (IllegalArgumentException misfit) {
            throw halt(new Failure("", Failure.Reason.THREW, String.valueOf(misfit.getMessage())));
        }
        return root.save(input, "the input of " + id);
    }

    /** Reads and applies the commands that are new. */
    public synchronized void refresh() {
        for (RunCommand command : store.commands(id, commandsRead)) {
            commandsRead++;
            if (ending.get()) continue;
            // The run was moved to other code. The decider of that code reads it anew.
            if (command instanceof RunCommand.Define) leave();
            else apply(command);
        }
        publishState();
    }

    public synchronized boolean hasReadAllCommands() {
        return store.commands(id, commandsRead).isEmpty();
    }

    /** Writes into the run's summary why its steps wait. An empty text removes the note. */
    public void note(String text) {
        writer.changeSummary(summary -> summary.withNote(text));
    }

    /** Stops executing the run, and leaves its steps to the next decider. Completes when its events are written. */
    public CompletableFuture<Boolean> abandon() {
        ending.set(true);
        CompletableFuture<Boolean> written = writer.close();
        life.cancel();
        cancellation.cancel();
        return written;
    }

    private void apply(RunCommand command) {
        switch (command) {
            case RunCommand.Send signal -> signals.add(signal);
            case RunCommand.SkipPause skip -> retryPauses.skip(skip);
            case RunCommand.Control.PAUSE -> {
                if (cancellation.isCancelled() || !unpaused.isDone()) return;
                unpaused = new CompletableFuture<>();
                services.hosts().pause(id);
            }
            case RunCommand.Control.RESUME -> resume();
            case RunCommand.Control.CANCEL -> {
                cancellation.cancel();
                resume();
            }
            case RunCommand.Control.KILL -> killed = true;
            case RunCommand.Start _,
                    RunCommand.Define _,
                    RunCommand.Restart _,
                    RunCommand.Mark _,
                    RunCommand.CopiedFrom _ -> {}
        }
    }

    private void resume() {
        if (unpaused.complete(true)) services.hosts().resume(id);
    }

    private void publishState() {
        if (killed) end(new Ending.Failed(new Failure("", Failure.Reason.CANCELLED, "it was killed"), List.of()));
        State paused = unpaused.isDone() ? State.RUNNING : State.PAUSED;
        writer.changeSummary(summary -> summary.in(cancellation.isCancelled() ? State.CANCELLING : paused, now()));
    }

    CompletableFuture<Boolean> unpaused() {
        return unpaused;
    }

    /**
     * Starts a thread of the run. An exception that is no failure of a step, such as a value that cannot be loaded,
     * ends the run without undoing anything, so that a retry can continue it.
     */
    void spawn(Runnable work) {
        Threads.start(hooks().tracked(() -> {
            try {
                checkAlive();
                RunWarnings.heardBy(this::warn).run(work);
            } catch (RuntimeException | Error thrown) {
                if (!ending.get())
                    halt(new Values(services.storage(), getClass().getClassLoader()).failure("", thrown));
            } finally {
                Reactions.done();
            }
        }));
    }

    private void warn(String text) {
        if (!replay.isDry()) warnings.event("", text).ifPresent(writer::append);
    }

    /** Ends the run at once as failed. Returns the error that ends the calling thread. */
    @CanIgnoreReturnValue
    RunStopped halt(Failure failure) {
        return halt(new Ending.Failed(failure, List.of()));
    }

    RunStopped halt(Ending.Failed how) {
        halted = true;
        end(how);
        return new RunStopped();
    }

    /** Whether the engine has ended the run, and not the run's code. */
    boolean isHalted() {
        return halted;
    }

    private void end(Ending how) {
        if (!ending.compareAndSet(false, true)) return;
        UnaryOperator<RunSummary> ended = summary -> switch (how) {
            case Ending.Succeeded _ -> summary.in(State.SUCCEEDED, now());
            case Ending.Failed(Failure failure, var _) ->
                failure.reason() == Failure.Reason.CANCELLED
                        ? summary.in(State.CANCELLED, now())
                        : summary.in(State.FAILED, now()).withNote(failure.describe());
        };
        CompletableFuture<Boolean> written = writer.end(ended, how);
        life.cancel();
        cancellation.cancel();
        var _ = written.thenAccept(gone::complete);
    }

    private void leave() {
        var _ = abandon();
        gone.complete(false);
    }

    /** Cancels the attempts that are left of a run that has ended, and releases the run when they have ended too. */
    public void releaseAfterSteps() {
        CompletableFuture<?>[] stopped;
        synchronized (acquireLock) {
            stopped = attempts.stream().map(services.hosts()::stop).toArray(CompletableFuture[]::new);
        }
        resume();
        CompletableFuture<Void> all = CompletableFuture.allOf(stopped);
        if (all.isDone()) release();
        else {
            var _ = all.thenRunAsync(this::release, Threads::start);
        }
    }

    /** Cancels the attempts and frees the slots that are left of a run that is gone. */
    public void release() {
        synchronized (acquireLock) {
            attempts.forEach(services.hosts()::recorded);
            slots.forEach((step, pool) -> services.pools().release(pool, step));
        }
        resume();
    }

    CompletableFuture<Result> submit(Request<Work> request, Hosts.Observer observer, Cancellation scope) {
        synchronized (acquireLock) {
            checkAlive();
            if (scope.isAfterFailure() && scope.isCancelled())
                return CompletableFuture.completedFuture(
                        Result.of(Failure.cancelled(request.id().path())));
            attempts.add(request.id());
            CompletableFuture<Result> result = services.hosts().submit(request, observer);
            if (request.stopsOthers()) scope.listenUntil(result, () -> cancel(request.id(), scope));
            return result;
        }
    }

    /** Lets the hosts forget an attempt. No other one gets its resources while it is still being submitted. */
    void recorded(AttemptId attempt) {
        synchronized (acquireLock) {
            if (attempts.remove(attempt)) services.hosts().recorded(attempt);
        }
    }

    CompletableFuture<Boolean> acquire(Pools.Claim claim, AttemptId step) {
        synchronized (acquireLock) {
            checkAlive();
            slots.put(step, claim.pool());
            return services.pools().acquire(claim, step);
        }
    }

    /** Cancels an attempt. Does nothing once the run has ended here: its steps may belong to the next decider. */
    void cancel(AttemptId attempt, Cancellation how) {
        if (life.isCancelled()) return;
        if (how.interrupts()) services.hosts().cancel(attempt);
        else services.hosts().withdraw(attempt);
    }

    boolean isCancelled() {
        return cancellation.isCancelled();
    }

    void checkAlive() {
        if (life.isCancelled()) throw new RunStopped();
    }

    AttemptId attempt(StepHistory step) {
        return new AttemptId(
                id, step.path(), step.began().generation(), step.began().attempt());
    }

    RunHooks hooks() {
        return services.hooks();
    }

    long now() {
        return services.timers().now();
    }
}
