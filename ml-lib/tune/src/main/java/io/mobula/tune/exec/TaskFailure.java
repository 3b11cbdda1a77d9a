package io.mobula.tune.exec;

import io.mobula.api.error.TaskFailedException;
import io.mobula.tune.core.Event;

/**
 * The reason why the task of a trial has failed.
 *
 * @param text the cause for tables
 * @param stopsSavedSweep whether the cause lies outside the trial, so that a saved sweep must stop and not save it
 */
public record TaskFailure(Event.Failure kind, String text, boolean stopsSavedSweep, Throwable error) {
    /** The exception of the user's code, or else the error itself. */
    public static Throwable thrown(Throwable error) {
        return error instanceof TaskFailedException && error.getCause() != null ? error.getCause() : error;
    }
}
