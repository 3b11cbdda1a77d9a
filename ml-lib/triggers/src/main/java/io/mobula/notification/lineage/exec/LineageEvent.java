package io.mobula.notification.lineage.exec;

import io.mobula.run.log.RunSummary;
import java.util.Map;
import java.util.Optional;

/**
 * The start or the end of one generation of a run, or of one attempt of a step.
 *
 * @param step empty for the event of a run
 * @param failure present for {@link Type#FAIL}
 */
record LineageEvent(
        Type type, long atMillis, RunFacts run, int generation, Optional<Attempt> step, Optional<Problem> failure) {
    enum Type {
        START,
        COMPLETE,
        FAIL,
        ABORT
    }

    /** @param partition the key of the partition that the run makes */
    record RunFacts(RunSummary.Identity identity, long scheduledMillis, Optional<String> partition) {}

    /**
     * @param inputs the version of each asset that the attempt reads; the empty text for an asset without one
     * @param outputs the version of each asset that it has made
     */
    record Attempt(
            String path, int number, Map<String, String> inputs, Map<String, String> outputs, boolean isCached) {}

    /** @param stack may be empty */
    record Problem(String message, String stack) {}
}
