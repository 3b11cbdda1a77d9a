package io.mobula.sim;

import io.mobula.core.actor.CallKey;
import io.mobula.core.actor.SavedAnswer;
import io.mobula.core.actor.SavingEffects;
import io.mobula.core.actor.SnapshotExclusion;
import io.mobula.core.actor.SnapshotTracker;
import io.mobula.core.actor.SnapshotTracker.Answering;
import io.mobula.core.directory.ActorRecord;
import io.mobula.core.directory.DirectoryReply;
import io.mobula.core.directory.DirectoryRequest;
import io.mobula.core.directory.SavedSnapshot;
import io.mobula.core.host.HostEvent;
import io.mobula.core.host.HostedActor;
import io.mobula.core.host.HostedTask;
import io.mobula.core.id.ProcessId;
import io.mobula.core.id.RefKey;
import io.mobula.core.id.TaskId.ObjectKind;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** Simulates the snapshots of a restorable actor between two restarts. Its state is the set of calls applied to it. */
final class SimRestorable implements SavingEffects<SimBody> {
    private static final long LONGEST_HOLD_NANOS = 5_000_000_000L;

    private record Waiting(BooleanSupplier mayEnter, Runnable then) {}

    private final SimProcess process;
    private final SimSnapshots snapshots;
    private final HostedActor actor;
    private final SplittableRandom random;
    private final SnapshotTracker<SimBody> saved;
    private final SnapshotExclusion exclusion = new SnapshotExclusion();
    private final List<Waiting> waiting = new ArrayList<>();
    private final TreeSet<RefKey> applied = new TreeSet<>(SimSnapshots.ORDER);
    private final List<SimBody> held = new ArrayList<>();

    SimRestorable(SimProcess process, SimSnapshots snapshots, HostedActor actor, SplittableRandom random) {
        this.process = process;
        this.snapshots = snapshots;
        this.actor = actor;
        this.random = random;
        this.saved = new SnapshotTracker<>(savesFirst() ? Answering.WHEN_SAVED : Answering.AT_ONCE, this);
    }

    private boolean savesFirst() {
        return actor.spec.policy().snapshotNanos() == 0;
    }

    void restore(DirectoryReply.Creation creation) {
        SimSnapshots.Snapshot from = snapshots.read(((SavedSnapshot.Inline) creation.snapshot()).bytes());
        applied.addAll(from.applied());
        saved.restore(creation.snapshotNumber(), from.answers());
        snapshots.checkBegins(actor.spec.id(), applied);
    }

    /** Records the start of a call. Calls of one lane must be reported in order. */
    void starts(HostedTask call) {
        saved.begins(CallKey.of(call), call.push.attempt() > 1);
    }

    Optional<Outcome> answered(HostedTask call) {
        Optional<Outcome> before = saved.ofEarlierLife(CallKey.of(call));
        if (before.isPresent()) process.reached(SimProbes.ANSWERED_AGAIN);
        return before;
    }

    void begins(SimBody body, Runnable then) {
        enters(body, exclusion::callBegins, then);
    }

    void goesOn(SimBody body, Runnable then) {
        enters(body, exclusion::callResumes, then);
    }

    private void enters(SimBody body, BooleanSupplier mayEnter, Runnable then) {
        when(mayEnter, () -> {
            body.isCounted = true;
            if (body.hasEnded()) rests(body);
            else then.run();
        });
    }

    /** Stops counting a call as running, because it blocks, has returned a stage, or has ended. */
    void rests(SimBody body) {
        if (!body.isCounted) return;
        body.isCounted = false;
        exclusion.callEndsOrWaits();
        changed();
    }

    private void when(BooleanSupplier mayEnter, Runnable then) {
        if (mayEnter.getAsBoolean()) then.run();
        else waiting.add(new Waiting(mayEnter, then));
    }

    private void changed() {
        for (Waiting one : List.copyOf(waiting)) {
            if (!waiting.contains(one) || !one.mayEnter.getAsBoolean()) continue;
            waiting.remove(one);
            one.then.run();
        }
    }

    /** Applies a call to the state and records its answer, in one step. */
    void ended(SimBody body, Outcome outcome) {
        HostedTask call = body.task();
        CallKey key = CallKey.of(call);
        OptionalLong covering;
        if (body.isStream()) {
            covering = saved.answered(key, outcome, body);
        } else {
            if (SimSnapshots.isApplied(outcome)) apply(call);
            covering = saved.ended(new SavedAnswer(key, call.push.id().object(ObjectKind.RESULT, 0), outcome), body);
        }
        rests(body);
        if (covering.isEmpty()) return;
        body.heldSince = process.nowNanos();
        held.add(body);
        take(covering.getAsLong(), () -> process.core().host().accept(new HostEvent.StageReturned(call)));
    }

    private void apply(HostedTask call) {
        RefKey ref = process.refOf(call);
        if (!applied.add(ref))
            throw new IllegalStateException("SNAP-4: " + call + " is done again in a state that has it: " + actor);
        if (snapshots.appliedBefore(ref)) process.reached(SimProbes.DONE_AGAIN);
    }

    private void take(long covering, Runnable then) {
        exclusion.snapshotWanted();
        when(exclusion::snapshotBegins, () -> {
            if (saved.isTaken(covering)) {
                process.reached(SimProbes.COVERED);
                taken(then);
                return;
            }
            List<SavedAnswer> answers = saved.beginSnapshot();
            if (answers.size() > 1) process.reached(SimProbes.SEVERAL_KEPT);
            for (SavedAnswer answer : answers)
                if (process.isDead(answer.call().caller()))
                    throw new IllegalStateException("SNAP-6: " + actor + " keeps " + answer + " for the dead");
            Opaque snapshot = snapshots.write(new SimSnapshots.Snapshot(List.copyOf(applied), answers));
            process.later(delay(), "snapshot of " + actor, () -> {
                saved.taken(snapshot);
                taken(then);
            });
        });
    }

    private void taken(Runnable then) {
        exclusion.snapshotEnds();
        then.run();
        changed();
    }

    private long delay() {
        return random.nextInt(6) > 0 ? random.nextLong(10_000, 1_000_000) : random.nextLong(1_000_000, 200_000_000);
    }

    @Override
    public void save(long number, Opaque snapshot) {
        var request = new DirectoryRequest.SaveSnapshot(
                actor.spec.id(), actor.epoch, number, new SavedSnapshot.Inline(snapshot));
        process.later(delay(), "saves " + number + " of " + actor, () -> {
            DirectoryReply reply = process.ask(request);
            if (reply instanceof DirectoryReply.Done) snapshots.saved(actor.spec.id(), number, snapshot);
            Runnable hears = () -> {
                if (reply instanceof DirectoryReply.Done) {
                    saved.saved(number);
                } else {
                    process.reached(SimProbes.SAVED_TOO_LATE);
                    saved.outdated();
                }
            };
            if (random.nextInt(3) > 0) hears.run();
            else process.later(delay(), "has saved " + number + " of " + actor, hears);
        });
    }

    @Override
    public void answer(SimBody body, Outcome outcome) {
        held.remove(body);
        body.answer(outcome);
    }

    @Override
    public void lost(SimBody body, Outcome given) {
        answerInstead(body, given, new Outcome.Failed(new Failure.ActorUnavailable(actor.spec.id(), process.self())));
    }

    @Override
    public void answerInstead(SimBody body, Outcome given, Outcome failure) {
        if (given instanceof Outcome.Stored stored) process.core().discard(stored);
        answer(body, failure);
    }

    @Override
    public void refused(SimBody body, String why) {
        throw new IllegalStateException(why);
    }

    @Override
    public void takeLater() {
        process.later(actor.spec.policy().snapshotNanos(), "a snapshot is due", () -> {
            saved.isDue();
            take(Long.MAX_VALUE, () -> {});
        });
    }

    boolean endsWith(ActorRecord record) {
        return record.isDead() && record.id().equals(actor.spec.id());
    }

    void over() {
        saved.actorDied();
    }

    void callersDied(Predicate<ProcessId> isDead) {
        saved.callersDied(isDead);
    }

    void forgotten(HostedTask call) {
        saved.forgotten(CallKey.of(call));
    }

    /** Counts a probe if the process dies while several answers wait for a snapshot. */
    void dies() {
        if (held.size() > 1) process.reached(SimProbes.SEVERAL_HELD_AT_DEATH);
    }

    /** Checks the tracker's invariants, and that no answer has waited too long for a snapshot. */
    void validate() {
        saved.validate();
        for (SimBody body : held)
            if (process.nowNanos() - body.heldSince > LONGEST_HOLD_NANOS)
                throw new IllegalStateException("SNAP-5: the answer to " + body.task() + " waits for ever");
    }
}
