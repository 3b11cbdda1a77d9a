package io.mobula.tune.core;

import java.util.List;

/** An order of {@link SweepCore} to the code that runs the sweep. {@code run} is the number of a trial's task. */
public sealed interface Effect {
    /**
     * Start a task for a trial.
     *
     * @param attempt the number of the attempt, from 1
     * @param fromIteration the iteration of the checkpoint from which the trial continues; 0 to start without a checkpoint
     */
    record StartTrial(int trial, int run, int attempt, int fromIteration) implements Effect {}

    /** Reply to the open report of a task that the trial continues. */
    record ContinueTrial(int trial, int run) implements Effect {}

    /** Reply to the open report of a task that it must end. The trial continues later from its checkpoint. */
    record PauseTrial(int trial, int run) implements Effect {}

    /** End a task: by the reply to its open report, or by cancelling it if it has none. */
    record StopTrial(int trial, int run, String reason) implements Effect {}

    /** Give a trial without a task the checkpoint of the donor, and the configuration at this point. */
    record CopyTrial(int trial, int donor, List<Double> point) implements Effect {}

    /** Report to listeners that a trial has ended. Ordered once for each trial. */
    record Conclude(int trial, Ending ending, String cause) implements Effect {}

    /** End the sweep, because all trials have ended. Ordered once. */
    record Finish(Reason reason) implements Effect {}

    /** Why a sweep ended. */
    enum Reason {
        /** All trials ended by themselves. */
        ALL_ENDED,
        /** The user stopped the sweep. */
        STOP_REQUESTED,
        /** The time limit of the sweep was reached. */
        TIME_SPENT,
        /** The limit on the number of reports was reached. */
        REPORTS_SPENT,
        /** A trial has reached the goal. */
        GOAL_MET,
        /** The first trials have all failed alike. */
        GAVE_UP
    }
}
