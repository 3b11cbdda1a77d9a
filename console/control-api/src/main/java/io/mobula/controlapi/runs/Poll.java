package io.mobula.controlapi.runs;

import java.time.Instant;
import java.util.Optional;

/**
 * The state of a step that waits for another run.
 *
 * @param workflow the other run's workflow, unless an expression names it
 * @param checks the number of checks that have ended
 * @param lastCheck the latest of them, if the log still has it
 */
record Poll(Optional<String> workflow, long checks, Optional<IndexedStep> lastCheck, Optional<Instant> nextCheck) {
    /** The schema {@code RunPoll}. */
    record Json(Optional<String> workflow, long checks, Optional<String> lastOutput) {}

    static String awaited(Optional<String> workflow) {
        return workflow.map(name -> "a run of " + name).orElse("another run");
    }
}
