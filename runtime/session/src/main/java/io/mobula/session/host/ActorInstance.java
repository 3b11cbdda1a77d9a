package io.mobula.session.host;

import io.mobula.api.ActorContext;
import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Restorable;
import io.mobula.api.spi.Bodies;
import io.mobula.api.spi.LostProcess;
import io.mobula.api.spi.PrintableError;
import io.mobula.api.spi.SecretMask;
import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Image;
import io.mobula.executor.BodyRun;
import io.mobula.folders.JobFiles;
import io.mobula.session.JobRuntime;
import io.mobula.session.MobulaSession;
import io.mobula.session.Payloads;
import io.mobula.session.RunningTask;
import io.mobula.session.error.ActorNames;
import io.mobula.session.error.InterruptedWaits;
import io.mobula.session.error.OutOfMemory;
import io.mobula.session.error.Thrown;
import io.mobula.session.value.ExceptionCodec;
import io.mobula.system.LazyLogger;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** One life of an actor in this process: holds its object and runs its calls. Stored in {@link HostedActor#shell}. */
final class ActorInstance implements RunningTask.Actor {
    private static final Logger LOG = LazyLogger.of(ActorInstance.class);

    private final HostedActor hosted;
    private final ActorHosting host;
    /** The actor's object and its snapshots; both are set from the actor's creation until it is dropped. */
    private volatile @Nullable Object object;

    private volatile @Nullable Snapshots snapshots;
    private volatile @Nullable ActorMaps maps;

    /** The last snapshot, while the actor is created from it. */
    private volatile @Nullable Restoration restoration;

    /** Returns the files that the object writes when it is closed. */
    private volatile JobFiles files = JobFiles.NONE;

    /** The running factory; null when none runs. */
    private volatile @Nullable BodyRun making;

    /** The part of the actor's creation that is running, for error messages. Confined to the creating thread. */
    private String step = "factory";

    ActorInstance(HostedActor hosted, ActorHosting host) {
        this.hosted = hosted;
        this.host = host;
    }

    @Override
    public HostedActor hosted() {
        return hosted;
    }

    @Override
    public ActorSpec spec() {
        return hosted.spec;
    }

    @Override
    public ActorContext context(RunningTask running) {
        return new RunningActorContext(running, this);
    }

    <V> Map<String, V> savedMap(String name, RunningTask running) {
        if (object != null) checkHasSnapshots();
        try {
            return openMaps(running).named(name);
        } catch (InterruptedException e) {
            throw InterruptedWaits.exception("Reading the saved maps of " + ActorNames.full(spec()));
        }
    }

    @CanIgnoreReturnValue
    private synchronized ActorMaps openMaps(RunningTask running) throws InterruptedException {
        ActorMaps open = maps;
        if (open != null) return open;
        Restoration last = restoration;
        maps = open = last == null ? new ActorMaps(Image.empty(), session(running)) : last.maps();
        return open;
    }

    /** A call of another job has that job's classes, too. The state must not. */
    private MobulaSession session(RunningTask running) {
        JobRuntime own = host.runtimes().of(spec().job());
        return own.equals(running.runtime()) ? running.session() : own.root();
    }

    private void checkHasSnapshots() {
        if (snapshots == null)
            throw new IllegalStateException(ActorNames.full(spec())
                    + " uses a saved map, but is not Restorable. Implement Restorable, so that its state is saved");
    }

    Optional<ActorMaps> maps() {
        return Optional.ofNullable(maps);
    }

    void checkIsA(Class<?> type) {
        Object present = object;
        if (present == null || type.isInstance(present)) return;
        throw new IllegalArgumentException(
                ActorNames.full(spec()) + " is a " + present.getClass().getName() + ", not a " + type.getName());
    }

    /** Creates the actor's object. Runs on a thread for user code. */
    void make(DirectoryReply.Creation creation, BodyRun run) {
        making = run;
        JobRuntime runtime;
        try {
            runtime = host.runtimes().of(spec().job());
        } catch (RuntimeException | LinkageError noCode) {
            failed(noCode, ExceptionCodec.withoutCode(thrown(noCode)));
            return;
        }
        try {
            files = runtime.files();
            var running = RunningTask.ofMaking(this, runtime, host.node(), run);
            var storage = new SnapshotStorage(spec(), hosted.epoch, runtime);
            if (creation.snapshotNumber() > 0) restoration = new Restoration(creation, storage, running.session());
            var alive = new CompletableFuture<Void>();
            running.in(() -> {
                Object made = runtime.payloads().create(creation.creation(), running);
                if (made instanceof Restorable<?> restorable) {
                    Snapshots kept = restored(restorable, storage, running);
                    snapshots = kept;
                    kept.callersDied(host::isDead);
                }
                if (maps != null) checkHasSnapshots();
                if (made instanceof CallScheduler scheduler)
                    scheduler.start(
                            new CallScheduler.Life(hosted, host.node(), running.session(), host::isDead, alive));
                object = made;
                return made;
            });
            runtime.process().core().host().accept(new HostEvent.ActorMade(hosted));
            alive.complete(null);
        } catch (Throwable thrown) {
            Throwable told = SecretMask.ofProcess()
                    .apply(OutOfMemory.described(
                            PrintableError.of(thrown), runtime.process().heap()));
            failed(told, runtime.payloads().kept(thrown(told)));
        } finally {
            making = null;
            restoration = null;
        }
    }

    private Snapshots restored(Restorable<?> actor, SnapshotStorage storage, RunningTask running)
            throws InterruptedException {
        maps().ifPresent(all -> all.takeTypesFrom(actor));
        var kept = new Snapshots(this, actor, running.runtime(), storage);
        Restoration last = restoration;
        if (last == null) return kept;
        step = "restore";
        if (last.hasMaps()) openMaps(running);
        kept.restore(last);
        return kept;
    }

    private Thrown thrown(Throwable error) {
        return new Thrown(ActorNames.full(spec()), host.node(), hosted.epoch, error);
    }

    private void failed(Throwable thrown, Opaque kept) {
        String how = "its " + step + " failed on " + host.node() + ": " + thrown;
        ActorEnd end = LostProcess.in(thrown).isPresent() ? ActorEnd.NODE_DIED : ActorEnd.CREATION_FAILED;
        host.process().core().host().accept(new HostEvent.ActorFailed(hosted, end, how, kept));
    }

    /** Interrupts a factory whose actor is no longer needed. */
    private void interruptMaking() {
        BodyRun run = making;
        if (run == null) return;
        run.interrupt();
        host.process().overdue().interrupted(hosted, run);
    }

    /**
     * Runs a call. Returns null if the answer follows later: its stage has not completed, its sends to keys are open, or a snapshot
     * must be saved first.
     */
    @Nullable
    Outcome call(HostedTask call, BodyRun run) {
        Snapshots saving = snapshots;
        Optional<Outcome> before = saving == null ? Optional.empty() : saving.answered(call);
        if (before.isPresent()) return before.get();
        JobRuntime runtime;
        try {
            runtime = host.runtimes().of(spec().job(), call);
        } catch (RuntimeException | LinkageError noCode) {
            return new Outcome.Failed(ExceptionCodec.withoutCode(call, host.node(), noCode));
        }
        if (object instanceof CallScheduler scheduler) return scheduler.call(call, runtime, run);
        var running = RunningTask.ofCall(call, this, runtime, host.node(), run);
        var answer = new CallAnswer(this, call, runtime, running, System.nanoTime());
        if (saving == null) return answer.unlessSendsAreOpen(outcome(answer, run, null));
        saving.gate().callBegins();
        tellMaps(running);
        Runnable rest;
        // No snapshot may be taken until the answer is noted: it would hold the call's effects, but not that the call
        // was done.
        try {
            Outcome outcome = outcome(answer, run, saving);
            if (outcome == null || CallAnswer.isLoss(outcome)) return outcome;
            rest = saving.ended(call, outcome, answer::give);
        } finally {
            saving.gate().callEnds();
        }
        rest.run();
        return null;
    }

    /** Runs an actor call and returns its outcome; null if the call is asynchronous and its stage has not completed. */
    private @Nullable Outcome outcome(CallAnswer answer, BodyRun run, @Nullable Snapshots saving) {
        HostedTask call = answer.call();
        RunningTask running = answer.running();
        Payloads payloads = answer.runtime().payloads();
        Object value;
        try {
            value = running.in(() -> payloads.run(call, running, Objects.requireNonNull(object)));
        } catch (Throwable thrown) {
            return answer.failed(thrown);
        }
        return Bodies.Async.is(payloads.code(call)) ? answer.later(value, run, saving) : answer.of(value);
    }

    /** Called when a call starts to wait for other work; a snapshot may be taken until it resumes. */
    @Override
    public void callWaits() {
        Snapshots saving = snapshots;
        if (saving != null) saving.gate().callWaits();
    }

    @Override
    public void callResumes() {
        Snapshots saving = snapshots;
        if (saving == null) return;
        saving.gate().callResumes();
        tellMaps(RunningTask.current());
    }

    private void tellMaps(@Nullable RunningTask running) {
        ActorMaps open = maps;
        if (open != null && running != null) open.callRuns(running);
    }

    String node() {
        return host.node();
    }

    /** Called for each call in the order in which the calls of a concurrency group begin. */
    void begins(HostedTask call) {
        Snapshots saving = snapshots;
        if (saving != null) saving.begins(call);
    }

    /** Called when the call's record is removed, usually because its caller has the answer. */
    void forgotten(HostedTask call) {
        Snapshots saving = snapshots;
        if (saving != null) saving.forgotten(call);
        else if (object instanceof CallScheduler scheduler) scheduler.forgotten(call);
    }

    void callerDied(ProcessId caller) {
        Snapshots saving = snapshots;
        if (saving != null) saving.callersDied(caller::equals);
    }

    /** Called when the actor is dead and will not be restarted. */
    void actorDied() {
        interruptMaking();
        Snapshots saving = snapshots;
        if (saving != null) saving.actorDied();
    }

    /**
     * Releases the actor's object after its last call and closes it if it is {@code AutoCloseable}. Then runs {@code
     * dropped}.
     */
    void drop(Runnable dropped) {
        Object last = object;
        object = null;
        snapshots = null;
        maps().ifPresent(ActorMaps::close); // they stay set, because a snapshot without them would delete them
        if (!(last instanceof AutoCloseable closeable)) {
            dropped.run();
            return;
        }
        host.process().runner().start(_ -> {
            try {
                closeable.close();
                var _ = files.publish();
            } catch (Throwable thrown) {
                LOG.warn("{} has ended, and its close() failed", ActorNames.full(spec()), thrown);
            } finally {
                dropped.run();
            }
        });
    }
}
