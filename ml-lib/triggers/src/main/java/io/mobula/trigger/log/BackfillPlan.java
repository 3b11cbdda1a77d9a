package io.mobula.trigger.log;

import io.mobula.run.log.RunSummary;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import io.mobula.trigger.Backfill;
import java.util.Optional;

/** The part of a backfill that never changes. */
@StoredRecord(69)
public record BackfillPlan(
        @Field(1) String workflow,
        @Field(2) String inputJson,
        @Field(3) BackfillItems items,
        @Field(4) int total,
        @Field(5) Backfill.Only only,
        @Field(6) int concurrency) {

    /** Whether an item needs a run, given the state of its latest one. One that is under way may serve as that run. */
    public boolean needsRun(Optional<RunSummary.State> latest) {
        if (latest.isEmpty()) return only != Backfill.Only.FAILED;
        return switch (latest.get()) {
            case RUNNING, PAUSED, CANCELLING -> true;
            case SUCCEEDED -> only == Backfill.Only.ALL;
            case FAILED, CANCELLED -> only != Backfill.Only.MISSING;
        };
    }
}
