package io.mobula.core.actor;

import io.mobula.core.InvariantViolation;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * One life of a restorable actor. Decides which calls a snapshot includes, which answers wait until it is saved, and which answers are saved with it because their callers may not have received
 * them (SNAP-4 … SNAP-7).
 *
 * <p>Only one snapshot is saved at a time. Snapshots taken meanwhile are replaced by the newest.
 *
 * <p>Confined: one thread at a time. Never blocks.
 *
 * @param <C> a call to be answered
 */
public final class SnapshotTracker<C> {
    public enum Answering {
        /** An answer is sent when a snapshot that includes its call has been saved. */
        WHEN_SAVED,
        /** Answers are sent at once. Work since the last saved snapshot is lost if the process dies. */
        AT_ONCE
    }

    /** @param covering number of the first snapshot that includes the call */
    private record Held<C>(long covering, CallKey key, Outcome outcome, C call) {}

    private final Answering answering;
    private final SavingEffects<C> out;
    private final UnacknowledgedAnswers answers = new UnacknowledgedAnswers();
    /** Answers that wait, ordered by the snapshots they wait for. */
    private final ArrayDeque<Held<C>> held = new ArrayDeque<>();

    /** Number of the last snapshot that was started, counted over all lives. */
    private long begun;
    /** Number and content of the last snapshot that was completed. */
    private long taken;

    private Opaque newest = Opaque.EMPTY;
    /** Number of the last snapshot that the directory has saved or refused. */
    private long settled;

    private boolean saving;
    /** True while the interval until the next snapshot is running. */
    private boolean scheduled;
    /** True if the directory has replaced or ended this life. No snapshot is saved any more. */
    private boolean outdated;
    /** True if the actor has ended for good, or this life is lost. */
    private boolean over;

    public SnapshotTracker(Answering answering, SavingEffects<C> out) {
        this.answering = answering;
        this.out = out;
    }

    /** Continues from a snapshot of an earlier life. */
    public void restore(long number, List<SavedAnswer> saved) {
        begun = number;
        taken = number;
        settled = number;
        answers.restore(saved);
    }

    /**
     * Records the start of a call. Calls of one caller to one concurrency group must be reported in their order.
     *
     * @param isRepeated whether the call may have been at a process that died
     */
    public void begins(CallKey call, boolean isRepeated) {
        answers.begins(call, isRepeated);
    }

    /** The answer that the call got in an earlier life. If there is one, the call must not run again. */
    public Optional<Outcome> ofEarlierLife(CallKey call) {
        return answers.ofEarlierLife(call);
    }

    /**
     * Records that the call's method has returned. No snapshot may be taken between the last effect of the call and this method, or the call would be repeated.
     *
     * @return the number of the snapshot that the answer waits for; take it unless {@link #isTaken} is true. Empty if the answer was sent at once
     */
    public OptionalLong ended(SavedAnswer answer, C call) {
        answers.add(answer);
        return answered(answer.call(), answer.outcome(), call);
    }

    /** Like {@link #ended}, for a stream. Its answer is not saved, because a repeated stream runs from the start. */
    public OptionalLong answered(CallKey key, Outcome outcome, C call) {
        if (answering == Answering.AT_ONCE) {
            out.answer(call, outcome);
            if (!scheduled) out.takeLater();
            scheduled = true;
            return OptionalLong.empty();
        }
        held.add(new Held<>(begun + 1, key, outcome, call));
        settle();
        return OptionalLong.of(begun + 1);
    }

    /** Records that the interval until the next snapshot is over. */
    public void isDue() {
        scheduled = false;
    }

    public boolean isTaken(long number) {
        return taken >= number;
    }

    /** Starts a snapshot; only one at a time. Returns the answers that have to be saved with the actor's state. */
    public List<SavedAnswer> beginSnapshot() {
        begun++;
        return answers.all();
    }

    public void taken(Opaque snapshot) {
        taken = begun;
        newest = snapshot;
        settle();
    }

    /** Answers the call with this failure, because no snapshot that includes it could be taken or saved. Has no effect if a later snapshot was saved meanwhile. */
    public void failed(CallKey key, C call, Outcome failure) {
        for (Held<C> one : held) {
            if (!one.call.equals(call)) continue;
            held.remove(one);
            answers.replace(key, failure);
            out.answerInstead(call, one.outcome, failure);
            return;
        }
    }

    public void saved(long number) {
        while (!held.isEmpty() && held.peek().covering <= number) {
            Held<C> due = held.remove();
            out.answer(due.call, due.outcome);
        }
        settled(number);
    }

    /** Handles a snapshot that could not be saved. Calls that wait for it fail, unless a later one is saved before. */
    public void refused(long number, String why) {
        for (Held<C> one : List.copyOf(held)) if (one.covering <= number) out.refused(one.call, why);
        settled(number);
    }

    /** Handles the end of this life in the directory. If another life has started, callers repeat their open calls there, so this life must not answer them. */
    public void outdated() {
        outdated = true;
        settled(taken);
    }

    /** Like {@link #outdated}, for a life whose host has not died. Its callers wait until that host gives their calls back. */
    public void lifeLost() {
        over = true;
        outdated();
    }

    private void settled(long number) {
        settled = number;
        saving = false;
        settle();
    }

    /** Handles the final end of the actor. Calls in a saved snapshot are still answered. */
    public void actorDied() {
        over = true;
        settle();
    }

    private void settle() {
        if (saving) return;
        if (over) {
            for (Held<C> one; (one = held.poll()) != null; ) out.lost(one.call, one.outcome);
        } else if (taken > settled && !outdated) {
            saving = true;
            Opaque snapshot = newest;
            newest = Opaque.EMPTY; // it may be large
            out.save(taken, snapshot);
        }
    }

    /** Removes a call whose answer was acknowledged, or that was refused before it started. */
    public void forgotten(CallKey call) {
        answers.ended(call);
    }

    /** Removes the answers for a dead caller, which cannot repeat its calls. */
    public void callersDied(Predicate<ProcessId> isDead) {
        answers.callersDied(isDead);
    }

    /** Number of answers that wait for a snapshot. */
    public int held() {
        return held.size();
    }

    /** Checks the invariants. Only for the simulator and tests, where a single thread uses this object. */
    public void validate() {
        if (settled > taken || taken > begun)
            throw new InvariantViolation("SNAP-5", settled + " settled of " + taken + " taken of " + begun);
        if (saving) return;
        if (over && !held.isEmpty())
            throw new InvariantViolation("SNAP-7", "the actor is dead, and " + held.size() + " answers wait");
        if (!over && !outdated && taken > settled)
            throw new InvariantViolation("SNAP-5", "snapshot " + taken + " is taken and nobody saves it");
    }
}
