package io.mobula.trigger.log;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunSummary;
import io.mobula.trigger.Backfill;
import io.mobula.trigger.core.Schedule;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The part of a backfill that never changes. */
public record BackfillPlan(
        String workflow, String inputJson, BackfillItems items, int total, Backfill.Only only, int concurrency) {
    public byte[] toBytes() {
        var out = new RecordWriter().text(workflow).text(inputJson);
        switch (items) {
            case BackfillItems.Times times -> {
                TriggerCodec.write(out.number(1).text(times.name()), times.schedule());
                out.number(times.start()).number(times.untilMillis());
            }
            case BackfillItems.NewestFirst(BackfillItems.Times times) -> {
                TriggerCodec.write(out.number(3).text(times.name()), times.schedule());
                out.number(times.start())
                        .number(times.untilMillis())
                        .text(times.zone().getId());
            }
            case BackfillItems.Partitions(List<String> names) -> out.number(2).list(names, RecordWriter::text);
        }
        out.number(total).constant(only).number(concurrency);
        if (items instanceof BackfillItems.Times times
                && !times.zone().equals(times.schedule().zone()))
            out.text(times.zone().getId());
        return out.toBytes();
    }

    public static BackfillPlan read(byte[] record) {
        var in = new RecordReader(record);
        var plan = new BackfillPlan(
                in.text(),
                in.text(),
                items(in),
                in.smallNumber(),
                in.constant(Backfill.Only.values()),
                in.smallNumber());
        if (!in.hasMore() || !(plan.items instanceof BackfillItems.Times times)) return plan;
        var zoned = new BackfillItems.Times(
                times.name(), times.schedule(), times.start(), times.untilMillis(), ZoneId.of(in.text()));
        return new BackfillPlan(plan.workflow, plan.inputJson, zoned, plan.total, plan.only, plan.concurrency);
    }

    private static BackfillItems items(RecordReader in) {
        int kind = in.smallNumber();
        return switch (kind) {
            case 1 -> {
                String name = in.text();
                Schedule schedule = TriggerCodec.schedule(in);
                yield new BackfillItems.Times(name, schedule, in.number(), in.number(), schedule.zone());
            }
            case 2 -> new BackfillItems.Partitions(in.list(RecordReader::text));
            case 3 ->
                new BackfillItems.NewestFirst(new BackfillItems.Times(
                        in.text(), TriggerCodec.schedule(in), in.number(), in.number(), ZoneId.of(in.text())));
            default -> throw RecordReader.unreadable("it is a backfill of the unknown kind " + kind);
        };
    }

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
