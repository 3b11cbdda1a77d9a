package io.mobula.trigger.log;

import io.mobula.run.log.RunSummary;
import io.mobula.run.record.Field;
import io.mobula.trigger.BackfillStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * The part of a backfill that changes. Its size does not grow with the number of items.
 *
 * @param position see {@link BackfillItems}
 */
public record BackfillProgress(
        @Field(1) BackfillStatus.State state,
        @Field(2) long position,
        @Field(3) Counts counts,
        @Field(4) List<String> running,
        @Field(5) String note) {
    public record Counts(
            @Field(1) int succeeded,
            @Field(2) int failed,
            @Field(3) int leftOut) {}

    public static BackfillProgress at(long position) {
        return new BackfillProgress(BackfillStatus.State.RUNNING, position, new Counts(0, 0, 0), List.of(), "");
    }

    public BackfillProgress started(BackfillItems.Item item, String run) {
        List<String> more = Stream.concat(running.stream(), Stream.of(run)).toList();
        return new BackfillProgress(state, item.position(), counts, more, "");
    }

    public BackfillProgress leftOut(BackfillItems.Item item) {
        var more = new Counts(counts.succeeded, counts.failed, counts.leftOut + 1);
        return new BackfillProgress(state, item.position(), more, running, note);
    }

    public BackfillProgress finished(String run, RunSummary.State end) {
        int succeeded = end == RunSummary.State.SUCCEEDED ? 1 : 0;
        var more = new Counts(counts.succeeded + succeeded, counts.failed + 1 - succeeded, counts.leftOut);
        return new BackfillProgress(
                state,
                position,
                more,
                running.stream().filter(id -> !id.equals(run)).toList(),
                note);
    }

    public BackfillProgress ended(BackfillStatus.State end, String why) {
        return new BackfillProgress(end, position, counts, running, why);
    }

    /** Changes nothing if the backfill has ended. */
    public BackfillProgress cancelled() {
        return state == BackfillStatus.State.RUNNING ? ended(BackfillStatus.State.CANCELLED, "") : this;
    }

    public BackfillProgress withNote(String text) {
        return ended(state, text);
    }
}
