package io.mobula.trigger.log;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.Streams;
import io.mobula.trigger.BackfillStatus;
import java.time.Instant;
import java.util.List;

/** The header of a backfill's stream, as it was read from the journal. */
public record StoredBackfill(String id, Facts facts, BackfillProgress progress, long version) {
    public static final String FIXED_COUNTS = "Later retries of failed runs change neither the state nor the counts";

    /** The few facts of the {@link BackfillPlan} that a list shows. */
    public record Facts(String workflow, String items, int total, long startedMillis) {}

    public static StoredBackfill read(Journal.Stream stream) {
        var in = new RecordReader(stream.header());
        var facts = new Facts(in.text(), in.text(), in.smallNumber(), in.number());
        return new StoredBackfill(Streams.lastPart(stream), facts, BackfillProgress.read(in), stream.version());
    }

    public boolean hasEnded() {
        return progress.state() != BackfillStatus.State.RUNNING;
    }

    /** A transaction that replaces the progress, unless somebody else has changed it. */
    public Transaction write(BackfillProgress next) {
        var out = new RecordWriter().text(facts.workflow).text(facts.items);
        next.write(out.number(facts.total).number(facts.startedMillis));
        String stream = Streams.BACKFILL.of(id);
        var change = new Transaction().expect(stream, version).setHeader(stream, out.toBytes());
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
