package io.mobula.run.host;

import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Ending;
import io.mobula.run.log.Failure;
import io.mobula.run.log.StepReads;
import java.util.List;
import java.util.Optional;

/**
 * The end of an attempt.
 *
 * @param output the part of the body's output that was not reported while it ran
 * @param usage empty for a short body
 * @param reads known only if the body has returned
 */
public record Result(
        Ending ending,
        String output,
        List<ArtifactUse> artifacts,
        Optional<ThreadUsage> usage,
        StepReports assets,
        StepReads reads) {
    static Result of(Ending ending) {
        return new Result(ending, "", List.of(), Optional.empty(), StepReports.NONE, StepReads.NONE);
    }

    public static Result of(Failure failure) {
        return of(new Ending.Failed(failure));
    }
}
