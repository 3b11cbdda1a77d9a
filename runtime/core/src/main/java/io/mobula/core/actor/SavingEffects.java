package io.mobula.core.actor;

import io.mobula.core.message.Opaque;
import io.mobula.core.message.Outcome;

/**
 * Orders from {@link SnapshotTracker} to the process around it.
 *
 * @param <C> a call to be answered
 */
public interface SavingEffects<C> {
    /** Sends the snapshot to the directory, then reports {@link SnapshotTracker#saved}, {@link SnapshotTracker#outdated} or {@link SnapshotTracker#refused}. */
    void save(long number, Opaque snapshot);

    void answer(C call, Outcome outcome);

    /** Drops the waiting answer, because the actor has ended for good or its life is lost, and the call was never saved. */
    void lost(C call, Outcome held);

    /** Reports that the snapshot with this call cannot be saved. {@link SnapshotTracker#failed} must follow. */
    void refused(C call, String why);

    /** Answers the call with the failure and drops the answer that was waiting. */
    void answerInstead(C call, Outcome held, Outcome failure);

    /** Takes a snapshot when the actor's interval is over. {@link SnapshotTracker#isDue} must be called before. */
    void takeLater();
}
