package io.mobula.session.host;

import io.mobula.api.Restorable;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.ValueException;
import io.mobula.api.spi.Bodies;
import io.mobula.core.actor.CallKey;
import io.mobula.core.actor.SavedAnswer;
import io.mobula.core.actor.SavingEffects;
import io.mobula.core.actor.SnapshotTracker;
import io.mobula.core.actor.SnapshotTracker.Answering;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.TaskId.ObjectKind;
import io.mobula.core.message.DurableValue;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import io.mobula.entries.Image;
import io.mobula.session.JobRuntime;
import io.mobula.session.error.ActorNames;
import io.mobula.session.state.SavedMaps;
import io.mobula.system.LazyLogger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;

/**
 * Takes snapshots of a restorable actor and has them saved. {@link SnapshotTracker} decides when, and which answers must wait
 * (SNAP-1 … SNAP-7).
 *
 * <p>Thread safety: any thread. {@link #perform} carries out the decisions without holding the lock.
 */
final class Snapshots {
    private static final Logger LOG = LazyLogger.of(Snapshots.class);

    /**
     * A call whose answer may have to wait for a snapshot.
     *
     * @param answer receives the call's outcome when it may be sent
     */
    private record Call(HostedTask task, Consumer<Outcome> answer) {}

    private final ActorInstance life;
    private final Restorable<?> actor;
    private final JobRuntime runtime;
    private final SnapshotStorage storage;
    private final SnapshotGate gate = new SnapshotGate();
    private final SnapshotTracker<Call> saved;
    /** Decisions that are not carried out yet. Guarded by this, like {@code saved}. */
    private final ArrayDeque<Runnable> orders = new ArrayDeque<>();

    /** The files of the saved maps in the newest snapshot. Guarded by this. */
    private List<DurableValue> newestMapFiles = List.of();

    Snapshots(ActorInstance life, Restorable<?> actor, JobRuntime runtime, SnapshotStorage storage) {
        this.life = life;
        this.actor = actor;
        this.runtime = runtime;
        this.storage = storage;
        boolean later = life.spec().policy().snapshotNanos() > 0;
        this.saved = new SnapshotTracker<>(later ? Answering.AT_ONCE : Answering.WHEN_SAVED, new Orders());
    }

    private final class Orders implements SavingEffects<Call> {
        @Override
        public void save(long number, Opaque snapshot) {
            List<DurableValue> mapFiles = newestMapFiles;
            orders.add(() -> Snapshots.this.save(number, snapshot, mapFiles));
        }

        @Override
        public void answer(Call call, Outcome outcome) {
            orders.add(() -> call.answer().accept(outcome));
        }

        @Override
        public void lost(Call call, Outcome held) {
            ProcessId host = runtime.process().self();
            Failure failure = life.hosted().isLost
                    ? new Failure.MayHaveRun(host, "its life ended before the call was saved")
                    : new Failure.ActorUnavailable(life.spec().id(), host);
            answerInstead(call, held, new Outcome.Failed(failure));
        }

        @Override
        public void refused(Call call, String why) {
            orders.add(() -> failed(call, tooLarge(why)));
        }

        @Override
        public void answerInstead(Call call, Outcome held, Outcome failure) {
            orders.add(() -> {
                if (held instanceof Outcome.Stored stored)
                    runtime.process().core().discard(stored);
                call.answer().accept(failure);
            });
        }

        @Override
        public void takeLater() {
            long nanos = life.spec().policy().snapshotNanos();
            orders.add(() -> {
                var _ = runtime.process()
                        .timers()
                        .after(nanos, () -> runtime.process().runner().start(_ -> takeDue()));
            });
        }
    }

    private void perform() {
        while (true) {
            Runnable next;
            synchronized (this) {
                next = orders.poll();
            }
            if (next == null) return;
            next.run();
        }
    }

    private void happened(Runnable event) {
        synchronized (this) {
            event.run();
        }
        perform();
    }

    @SuppressWarnings("unchecked") // the state was written by the same class
    void restore(Restoration last) throws InterruptedException {
        ((Restorable<Object>) actor).restore(last.state());
        List<SavedAnswer> answers = last.answers();
        synchronized (this) {
            saved.restore(last.number(), answers);
        }
    }

    SnapshotGate gate() {
        return gate;
    }

    /** Called for each call in the order in which the calls of a concurrency group begin. */
    synchronized void begins(HostedTask call) {
        saved.begins(CallKey.of(call), call.push.attempt() > 1);
    }

    /** The answer that an earlier life of the actor gave to this call, if any. */
    synchronized Optional<Outcome> answered(HostedTask call) {
        return saved.ofEarlierLife(CallKey.of(call));
    }

    synchronized void forgotten(HostedTask call) {
        saved.forgotten(CallKey.of(call));
    }

    synchronized void callersDied(Predicate<ProcessId> isDead) {
        saved.callersDied(isDead);
    }

    /** Called when the actor is dead and will not be restarted. */
    void actorDied() {
        happened(saved::actorDied);
    }

    /**
     * Called when the call's method has returned, before another snapshot can be taken.
     *
     * @return the remaining work, to be run on a thread for user code when a snapshot may be taken
     */
    Runnable ended(HostedTask task, Outcome outcome, Consumer<Outcome> answer) {
        var call = new Call(task, answer);
        OptionalLong covering = noted(call, outcome);
        return () -> {
            perform();
            if (covering.isPresent()) take(call, covering.getAsLong());
        };
    }

    /**
     * Called when the call's stage has completed. This may be the thread of another call, whose end a snapshot must
     * await, so the snapshot is taken on a new thread.
     */
    void stageEnded(HostedTask task, Outcome outcome, Consumer<Outcome> answer) {
        var call = new Call(task, answer);
        OptionalLong covering = noted(call, outcome);
        perform();
        if (covering.isPresent()) runtime.process().runner().start(_ -> take(call, covering.getAsLong()));
    }

    private synchronized OptionalLong noted(Call call, Outcome outcome) {
        HostedTask task = call.task();
        CallKey key = CallKey.of(task);
        if (Bodies.StreamedCall.is(runtime.payloads().code(task))) return saved.answered(key, outcome, call);
        return saved.ended(new SavedAnswer(key, task.push.id().object(ObjectKind.RESULT, 0), outcome), call);
    }

    /** Takes a snapshot, unless that of another call already covers this call. */
    private void take(Call call, long covering) {
        try {
            take(covering);
        } catch (Throwable thrown) {
            failed(call, thrown);
            return;
        }
        // The next call may begin before the snapshot is saved.
        runtime.process().core().host().accept(new HostEvent.StageReturned(call.task()));
    }

    private void take(long covering) throws Exception {
        gate.take(() -> {
            List<SavedAnswer> answers;
            synchronized (this) {
                if (saved.isTaken(covering)) return covering;
                answers = saved.beginSnapshot();
            }
            long salt = ThreadLocalRandom.current().nextLong();
            Object state = actor.snapshot();
            Optional<Image> maps = life.maps().map(all -> all.image(actor));
            Opaque snapshot = SavedMaps.encodeSnapshot(
                    () -> runtime.payloads().save(Restoration.parts(state, answers, salt, maps)));
            synchronized (this) {
                newestMapFiles = maps.map(Image::files).orElse(List.of());
                saved.taken(snapshot);
            }
            return covering;
        });
        perform();
    }

    private void failed(Call call, Throwable thrown) {
        Outcome failure = Invoker.failed(runtime, call.task(), life.node(), thrown);
        happened(() -> saved.failed(CallKey.of(call.task()), call, failure));
    }

    private void save(long number, Opaque snapshot, List<DurableValue> mapFiles) {
        if (snapshot.isEmpty()) {
            named(mapFiles);
            happened(() -> saved.saved(number)); // an empty snapshot needs no saving
            return;
        }
        var _ = storage.save(number, snapshot, mapFiles)
                .thenAccept(reply -> happened(() -> {
                    switch (reply) {
                        case DirectoryReply.Done _ -> {
                            saved.saved(number);
                            orders.add(() -> named(mapFiles));
                        }
                        case DirectoryReply.Refused(String why) -> {
                            LOG.warn("The state of {} could not be saved: {}", ActorNames.full(life.spec()), why);
                            saved.refused(number, why);
                        }
                        default -> {
                            if (life.hosted().isLost) saved.lifeLost();
                            else saved.outdated();
                        }
                    }
                }));
    }

    private void named(List<DurableValue> mapFiles) {
        life.maps()
                .map(ActorMaps::store)
                .filter(store -> !store.areNamed(mapFiles))
                .ifPresent(store -> runtime.process().runner().start(_ -> store.named(mapFiles)));
    }

    private ValueException tooLarge(String why) {
        return new ValueException(
                ErrorCode.SNAPSHOT_TOO_LARGE,
                ActorNames.full(life.spec()) + " ran the call, but its state could not be saved: " + why,
                null);
    }

    private void takeDue() {
        synchronized (this) {
            saved.isDue();
        }
        try {
            take(Long.MAX_VALUE);
        } catch (Throwable thrown) {
            LOG.warn(
                    "The state of {} could not be saved; changes since the last snapshot are lost if its node dies",
                    ActorNames.full(life.spec()),
                    thrown);
        }
    }
}
