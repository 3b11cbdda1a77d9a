package io.mobula.core.keys;

import org.jspecify.annotations.Nullable;

/**
 * One request to a shard, from its arrival until its answer. Only {@link ShardTurns} changes its state.
 *
 * @param <O> the object of an awake key
 */
public abstract class Turn<O> {
    enum State {
        NEW,
        /** In the queue of its key. */
        WAITING,
        /** A leaving shard will not start it. An answer now would make its caller wait with all levels. */
        HELD_BACK,
        RUNNING,
        /** It still runs, and has the grace period to end. */
        INTERRUPTED,
        /** Its answer waits for a commit. */
        SAVING,
        ANSWERED
    }

    /** The reasons for an interrupt. */
    public enum Stop {
        /** The caller has cancelled the call or has died, or the shard's life has ended. */
        CANCEL,
        TIMEOUT,
        OPERATOR
    }

    /** The ways in which the user's code can end. */
    public enum Ending {
        /** It has a result or an exception, and changes that can be saved. */
        COMPLETED,
        /** Its changes must not be saved. */
        FAILED,
        /** A process that it shared with other keys has died. */
        LOST_SHARED_PROCESS,
        /** A process that ran only this key has died. */
        LOST_OWN_PROCESS
    }

    /** The decisions after an {@link Ending}. All but {@code SAVE} drop the key's object. */
    public enum Next {
        SAVE,
        /** Save no change, and answer with the failure. */
        FAIL,
        RUN_AGAIN,
        /** The turn was given up while it ran, and has another answer. */
        FORGET
    }

    State state = State.NEW;
    long startedNanos;

    /** The time of the start, the last progress or the interrupt. */
    long sinceNanos;

    boolean hasCompleted;
    int sharedLosses;
    int ownLosses;

    @Nullable
    O object;

    public abstract String key();

    /** See {@link Levels}. */
    public abstract int level();

    /** The key's object at the start of this turn; null if the key slept. */
    public final @Nullable O objectAtStart() {
        return object;
    }

    final boolean runs() {
        return state == State.RUNNING || state == State.INTERRUPTED;
    }
}
