package io.mobula.trigger.log;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.trigger.BackfillStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A backfill as it was read from the journal. */
public record StoredBackfill(String id, Facts facts, BackfillProgress progress, Header<BackfillHeader> header) {
    public static final String FIXED_COUNTS = "Later retries of failed runs change neither the state nor the counts";

    /** The few facts of the {@link BackfillPlan} that a list shows. */
    public record Facts(
            @Field(1) String workflow,
            @Field(2) String items,
            @Field(3) int total,
            @Field(4) long startedMillis) {}

    static Optional<StoredBackfill> of(Header<BackfillHeader> header) {
        String id = header.stream().substring(Streams.BACKFILL.of().length());
        return header.value().map(found -> new StoredBackfill(id, found.facts(), found.progress(), header));
    }

    /** Differs after each change. */
    public long version() {
        return header.version();
    }

    public boolean hasEnded() {
        return progress.state() != BackfillStatus.State.RUNNING;
    }

    /** Adds the replacement of the progress to a transaction, which then commits only if nobody else has changed it. */
    @CanIgnoreReturnValue
    public Transaction write(Transaction change, BackfillProgress next) {
        header.replace(change, new BackfillHeader(facts, next));
        return next.state() == BackfillStatus.State.RUNNING
                ? change
                : change.delete(Duty.stream(BackfillStore.KIND, id));
    }

    public BackfillStatus status() {
        BackfillProgress.Counts counts = progress.counts();
        return new BackfillStatus(
                id,
                facts.workflow,
                facts.items,
                progress.state(),
                Instant.ofEpochMilli(facts.startedMillis),
                facts.total,
                counts.succeeded(),
                counts.failed(),
                counts.leftOut(),
                hasEnded() ? List.of() : progress.running(),
                note());
    }

    private String note() {
        if (!hasEnded() || progress.counts().failed() == 0) return progress.note();
        return progress.note().isEmpty() ? FIXED_COUNTS : FIXED_COUNTS + ". " + progress.note();
    }
}
