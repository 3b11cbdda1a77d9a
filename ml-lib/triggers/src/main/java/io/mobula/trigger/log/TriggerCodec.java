package io.mobula.trigger.log;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredCause;
import io.mobula.trigger.Firing;
import io.mobula.trigger.Missed;
import io.mobula.trigger.Overlap;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.core.Interval;
import io.mobula.trigger.core.Schedule;
import io.mobula.trigger.files.S3Access;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

/** Converts triggers and their waiting causes to bytes and back. */
public final class TriggerCodec {
    private TriggerCodec() {}

    public static byte[] bytes(TriggerDefinition trigger, TriggerState state) {
        var out = new RecordWriter().text(trigger.name());
        write(out, trigger.source());
        out.constant(trigger.overlap()).text(trigger.workflow()).optional(trigger.inputJson(), RecordWriter::text);
        out.flag(state.paused())
                .number(state.position())
                .number(state.lastCauseMillis())
                .text(state.lastRun());
        out.number(state.waiting().first()).number(state.waiting().end()).text(state.problem());
        out.list(
                state.history(),
                (_, firing) -> out.number(firing.time().toEpochMilli())
                        .text(firing.cause())
                        .constant(firing.outcome())
                        .text(firing.run()));
        return out.toBytes();
    }

    public static StoredTrigger trigger(byte[] header, long version) {
        var in = new RecordReader(header);
        var definition = new TriggerDefinition(
                in.text(), source(in), in.constant(Overlap.values()), in.text(), in.optional(RecordReader::text));
        var state = new TriggerState(
                in.flag(),
                in.number(),
                in.number(),
                in.text(),
                new TriggerState.Waiting(in.number(), in.number()),
                in.text(),
                in.list(_ -> new Firing(
                        Instant.ofEpochMilli(in.number()),
                        in.text(),
                        in.constant(Firing.Outcome.values()),
                        in.text())));
        return new StoredTrigger(definition, state, version);
    }

    private static void write(RecordWriter out, Source source) {
        switch (source) {
            case Source.Times times -> {
                write(out.number(1), times.schedule());
                out.constant(times.missed()).optional(times.unless(), TriggerCodec::write);
            }
            case Source.Deadline(String schedule, Duration within) ->
                out.number(7).text(schedule).number(within.toMillis());
            case Source.Once(Instant time) -> out.number(8).number(time.toEpochMilli());
            case Source.Webhook(String secret) -> out.number(2).text(secret);
            case Source.NewFiles(String location, String glob, Duration interval, S3Access s3) -> {
                out.number(3).text(location).text(glob).number(interval.toMillis());
                out.text(s3.region()).text(s3.endpoint()).text(s3.keyIdSecret()).text(s3.keySecret());
            }
            case Source.RunEnds ends -> out.number(4).text(ends.workflow()).list(ends.ends(), RecordWriter::constant);
            case Source.Stale(String asset, Duration interval) ->
                out.number(5).text(asset).number(interval.toMillis());
            case Source.Changed changed ->
                out.number(6)
                        .list(changed.assets(), RecordWriter::text)
                        .number(changed.interval().toMillis());
        }
    }

    private static Source source(RecordReader in) {
        int kind = in.smallNumber();
        return switch (kind) {
            case 1 -> new Source.Times(schedule(in), in.constant(Missed.values()), in.optional(TriggerCodec::arrival));
            case 2 -> new Source.Webhook(in.text());
            case 3 ->
                new Source.NewFiles(
                        in.text(),
                        in.text(),
                        Duration.ofMillis(in.number()),
                        new S3Access(in.text(), in.text(), in.text(), in.text()));
            case 4 -> new Source.RunEnds(in.text(), in.list(_ -> in.constant(RunSummary.State.values())));
            case 5 -> new Source.Stale(in.text(), Duration.ofMillis(in.number()));
            case 6 -> new Source.Changed(in.list(RecordReader::text), Duration.ofMillis(in.number()));
            case 7 -> new Source.Deadline(in.text(), Duration.ofMillis(in.number()));
            case 8 -> new Source.Once(Instant.ofEpochMilli(in.number()));
            default -> throw RecordReader.unreadable("it is a trigger of the unknown kind " + kind);
        };
    }

    private static void write(RecordWriter out, Source.Arrival arrival) {
        out.constant(arrival.kind())
                .text(arrival.name())
                .number(arrival.within().toMillis());
    }

    private static Source.Arrival arrival(RecordReader in) {
        return new Source.Arrival(in.constant(Source.Arrival.Kind.values()), in.text(), Duration.ofMillis(in.number()));
    }

    static void write(RecordWriter out, Schedule schedule) {
        switch (schedule) {
            case Cron cron ->
                out.number(1).text(cron.expression()).text(cron.zone().getId());
            case Interval(long periodMillis) -> out.number(2).number(periodMillis);
        }
    }

    static Schedule schedule(RecordReader in) {
        int kind = in.smallNumber();
        return switch (kind) {
            case 1 -> Cron.parse(in.text(), ZoneId.of(in.text()));
            case 2 -> new Interval(in.number());
            default -> throw RecordReader.unreadable("it has a schedule of the unknown kind " + kind);
        };
    }

    public static byte[] bytes(PendingCause pending) {
        var out = new RecordWriter().text(pending.key()).text(pending.description());
        out.number(pending.scheduledForMillis()).optional(pending.inputJson(), RecordWriter::text);
        StoredCause cause = pending.cause();
        out.text(cause.kind())
                .text(cause.source())
                .list(cause.files(), RecordWriter::text)
                .map(cause.details(), RecordWriter::text);
        return out.toBytes();
    }

    public static PendingCause pendingCause(byte[] record) {
        var in = new RecordReader(record);
        return new PendingCause(
                in.text(),
                in.text(),
                in.number(),
                in.optional(RecordReader::text),
                new StoredCause(in.text(), in.text(), in.list(RecordReader::text), in.map(RecordReader::text)));
    }
}
