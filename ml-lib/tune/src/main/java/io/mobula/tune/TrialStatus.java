package io.mobula.tune;

/** The state of a trial. */
public enum TrialStatus {
    /** The trial has not started: it waits for earlier trials or for free resources on a node. */
    WAITING("waiting"),
    /** The trial is running. */
    RUNNING("running"),
    /** The trial waits until the {@link Scheduler} lets it continue, or until there is room for it. */
    PAUSED("paused"),
    /** The trial has failed and will be started again. */
    RETRYING("retrying"),
    /** The trial has finished: the user's code returned, or it has reported the last iteration of the scheduler. */
    COMPLETED("done"),
    /** The scheduler, or the trial's own code, has ended the trial early. */
    STOPPED("stopped"),
    /** The trial has failed: it reported an infinite value or NaN. */
    DIVERGED("diverged"),
    /** The trial has failed: the user's code returned without a report. */
    SILENT("silent"),
    /** The trial has failed: the user's code threw an exception, and no retries are left. */
    FAILED("failed"),
    /** The trial has failed: its node or process was lost more often than {@link Tuner#maxRetries} allows. */
    LOST("lost"),
    /** The trial has failed: it ran longer than {@link Tuner#trialTimeout} allows. */
    TIMED_OUT("timed out"),
    /** The sweep ended before the trial, because of {@link Sweep#stop} or a budget. */
    CANCELLED("cancelled");

    private final String word;

    TrialStatus(String word) {
        this.word = word;
    }

    /** The word for this state in tables, such as {@code done}. */
    public String word() {
        return word;
    }

    /** Whether the trial has ended, successfully or not. */
    public boolean hasEnded() {
        return switch (this) {
            case WAITING, RUNNING, PAUSED, RETRYING -> false;
            case COMPLETED, STOPPED, DIVERGED, SILENT, FAILED, LOST, TIMED_OUT, CANCELLED -> true;
        };
    }

    /** Whether the trial has failed. Trials that were stopped early or cancelled have not. */
    public boolean isFailure() {
        return switch (this) {
            case DIVERGED, SILENT, FAILED, LOST, TIMED_OUT -> true;
            case WAITING, RUNNING, PAUSED, RETRYING, COMPLETED, STOPPED, CANCELLED -> false;
        };
    }
}
