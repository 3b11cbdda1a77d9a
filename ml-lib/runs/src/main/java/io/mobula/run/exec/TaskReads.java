package io.mobula.run.exec;

import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepHistory;
import io.mobula.run.log.StepReads;
import io.mobula.run.reads.ReadCheck;
import io.mobula.run.reads.ReadTracker;
import io.mobula.run.reads.ReadTracker.Need;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The decider's side of the {@link StepReads} of one task. Confined to the task's thread. */
final class TaskReads {
    static final String DECLARE = "Declare their folder with readsFile(…), or with \"files\" under \"cache\"";
    static final String TOO_MANY =
            "depends on more files than Mobula can record, so it notices only the changes of some. " + DECLARE;

    private final Scope scope;
    private final TaskCode code;
    private final Need need;
    /** The declared files before the latest attempt. Empty if an earlier decider has begun that attempt. */
    private Optional<StepReads> declared = Optional.empty();

    TaskReads(Scope scope, TaskAssets assets, TaskCode code) {
        this.scope = scope;
        this.need = need(scope, assets);
        this.code = code;
    }

    /** Looking at folders costs time, so it is done only if a cached result or an asset may depend on the task. */
    private static Need need(Scope scope, TaskAssets assets) {
        if (scope.options.cache().isPresent()) return Need.ALL;
        return !assets.produces().isEmpty() || scope.producer.isInGraphWithReuse() ? Need.INPUTS : Need.FILES;
    }

    Need need() {
        return need;
    }

    void beforeAttempt() {
        if (!scope.options.files().isEmpty()) declared = Optional.of(check().declared(scope.options.files()));
    }

    /** All reads of the attempt that has succeeded. */
    StepReads afterAttempt(StepReads ofHost) {
        List<String> files = scope.options.files();
        return files.isEmpty()
                ? ofHost
                : declared.orElseGet(() -> ReadCheck.unknown(files)).and(ofHost);
    }

    /** The reads of a cached result that differ now, in words. The key has its declared files. */
    List<String> changes(StepReads stored) {
        return check().changes(stored.withoutDeclared().reads(), code.projectDigests());
    }

    /** The reads of a cached result, whose declared files may lie at other paths in this run. */
    StepReads ofHit(Optional<StepReads> stored) {
        return declared.orElse(StepReads.NONE).and(stored.orElse(StepReads.NONE).withoutDeclared());
    }

    /** Whether some of the reads were dropped, so that the step must warn. */
    static boolean areCut(StepReads reads) {
        return reads.unseen().contains(ReadTracker.TOO_MANY);
    }

    /** Names the files that the step may have read without a record. */
    static Optional<String> unseenFiles(Optional<StepReads> reads) {
        return reads.stream()
                .flatMap(all -> all.unseen().stream())
                .filter(Set.of(ReadTracker.TOO_MANY, ReadTracker.NOT_WATCHED)::contains)
                .findFirst();
    }

    private ReadCheck check() {
        return new ReadCheck(scope.run.services.storage());
    }

    /** Empty unless the step has succeeded, and its reads were recorded. */
    static Optional<StepReads> of(StepHistory step) {
        return step.last() instanceof RunEvent.Succeeded success ? success.reads() : Optional.empty();
    }
}
