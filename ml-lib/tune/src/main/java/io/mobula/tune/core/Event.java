package io.mobula.tune.core;

/** A fact about a sweep, which is reported to {@link SweepCore}. Trials are numbered from 0. {@code run} is the number of a trial's task, from {@link Effect.StartTrial}. */
public sealed interface Event {
    /** The time at which the event is handled. */
    long nowNanos();

    /** The sweep starts. */
    record Opened(long nowNanos) implements Event {}

    /** The task of a trial is running. */
    record TrialBegan(int trial, int run, long nowNanos) implements Event {}

    /**
     * A trial has completed an iteration, and waits for a reply.
     *
     * @param iteration the number of the iteration, from 1. A task that started from a checkpoint continues its count
     * @param score the value of the objective; higher is better. An infinite value or NaN ends the trial
     * @param checkpoint whether a checkpoint of this iteration was stored
     * @param isLast whether this is the result of the trial, about which the scheduler is not asked
     */
    record TrialReported(
            int trial, int run, int iteration, double score, boolean checkpoint, boolean isLast, long nowNanos)
            implements Event {
        public TrialReported(int trial, int run, int iteration, double score, boolean checkpoint, long nowNanos) {
            this(trial, run, iteration, score, checkpoint, false, nowNanos);
        }
    }

    /** A trial has reported a checkpoint on a node that is going away, and should continue on another one. */
    record TrialMoving(TrialReported report) implements Event {
        @Override
        public long nowNanos() {
            return report.nowNanos();
        }
    }

    /** The code of a running trial has given it up. */
    record TrialPruned(int trial, long nowNanos) implements Event {}

    /** The user's code of a trial has returned. */
    record TrialEnded(int trial, int run, long nowNanos) implements Event {}

    /** The task of a trial has failed. */
    record TrialFailed(int trial, int run, Failure failure, String cause, long nowNanos) implements Event {}

    /** Time has passed. This event must come at the time of {@link SweepState#nextWakeNanos} at the latest. */
    record Ticked(long nowNanos) implements Event {}

    /** The number of trials that may run at the same time has changed. */
    record Resized(int concurrency, long nowNanos) implements Event {}

    /** The user has paused the sweep. No trial starts, and running ones wait at their next report. */
    record Paused(long nowNanos) implements Event {}

    /** The pause has ended. Its length does not count for the sweep's time limit. */
    record Continued(int concurrency, long pausedNanos, long nowNanos) implements Event {}

    /** The search has chosen a configuration for further trials. This event or {@link SearchEnded} must come when {@link SweepState#needsTrial} holds. */
    record TrialsAdded(int count, long nowNanos) implements Event {}

    /** The user has asked an unfinished sweep for this many more trials than were planned. */
    record PlanExtended(int count, long nowNanos) implements Event {}

    /** No further trials will be added. */
    record SearchEnded(long nowNanos) implements Event {}

    /** A trial has ended with a value that is good enough. */
    record GoalMet(long nowNanos) implements Event {}

    /** The first trials have all failed alike, so the others would probably fail too. */
    record GaveUp(long nowNanos) implements Event {}

    /** The user has stopped the sweep. */
    record StopRequested(long nowNanos) implements Event {}

    /** The kinds of failures, which decide whether a trial may be started again. */
    enum Failure {
        /** The user's code threw an exception that allows retries. */
        THREW,
        /** The user's code threw an exception that allows no retry. */
        THREW_FINALLY,
        /** The task was lost, for example because its node died. */
        LOST,
        /** The task was lost with a node that was being drained, or the data that it shared has changed. This counts as no attempt. */
        DRAINED,
        /** The code has not read its checkpoint, and must run from its start. This counts as no attempt. */
        CHECKPOINT_UNREAD
    }
}
