package io.mobula.run.asset;

import io.mobula.run.log.StepReads;
import io.mobula.run.reads.ReadCheck;
import io.mobula.run.record.Field;
import java.util.List;
import java.util.Optional;

/**
 * The step that has made a version.
 *
 * @param code the version of the step's code
 * @param cacheKey the key under which the step's result is cached; empty without a cache
 * @param madeWith empty if it is not known, as for plain code
 * @param reads the files and packages that the step and the steps without assets before it have used
 * @param changedReads a phrase for each of those that a later look has found changed
 */
public record Producer(
        @Field(1) String workflow,
        @Field(2) String run,
        @Field(3) String step,
        @Field(4) String code,
        @Field(5) long scheduledMillis,
        @Field(6) String cacheKey,
        @Field(7) Optional<MadeWith> madeWith,
        @Field(8) Optional<StepReads> reads,
        @Field(9) List<String> changedReads) {
    static final int MAX_CHANGES = 5;

    public Producer(String workflow, String run, String step, String code, long scheduledMillis, String cacheKey) {
        this(workflow, run, step, code, scheduledMillis, cacheKey, Optional.empty(), Optional.empty(), List.of());
    }

    public Producer with(Optional<MadeWith> facts) {
        return new Producer(workflow, run, step, code, scheduledMillis, cacheKey, facts, reads, changedReads);
    }

    /** With reads that are up to date. */
    public Producer withReads(Optional<StepReads> present) {
        return new Producer(workflow, run, step, code, scheduledMillis, cacheKey, madeWith, present, List.of());
    }

    Producer withCode(String version) {
        return new Producer(workflow, run, step, version, scheduledMillis, cacheKey, madeWith, reads, changedReads);
    }

    /** With the findings of a look at its files. */
    public Producer lookedAt(ReadCheck files) {
        List<String> changes = reads.stream()
                .flatMap(all -> all.reads().stream())
                .flatMap(read -> ReadCheck.phrase(read, files.observe(read).digest()).stream())
                .distinct()
                .limit(MAX_CHANGES)
                .toList();
        return new Producer(workflow, run, step, code, scheduledMillis, cacheKey, madeWith, reads, changes);
    }
}
