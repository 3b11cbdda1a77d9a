package io.mobula.trigger;

import java.time.Instant;

/**
 * One cause of a trigger, with its outcome.
 *
 * @param cause a description, such as "3 new files"
 * @param run the id of the run that was started, or that was in the way; may be empty, as for a refresh
 */
public record Firing(Instant time, String cause, Outcome outcome, String run) {
    public enum Outcome {
        STARTED,
        /** The cause waits for the end of an earlier run. */
        QUEUED,
        /** The cause starts no run, by the trigger's rule for overlaps or for missed times, or because GitHub's request was refused. */
        SKIPPED,
        /** The same cause was handled before. */
        REPEATED,
        /** The schedule starts a run only if something is missing, and that has arrived; or the request was GitHub's ping. */
        NOT_NEEDED
    }
}
