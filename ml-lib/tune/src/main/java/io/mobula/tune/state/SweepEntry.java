package io.mobula.tune.state;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.Value;
import io.mobula.tune.Search;
import io.mobula.tune.TrialStatus;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** An entry in the log of a saved sweep. The order of its fields and the numbers of the kinds never change. */
public sealed interface SweepEntry {
    /**
     * A program starts or resumes the sweep.
     *
     * @param definition see {@link SweepDefinition}
     * @param afresh whether all earlier progress is discarded
     */
    record Begun(Map<String, String> definition, int trials, boolean afresh) implements SweepEntry {}

    /**
     * Trials have changed. One entry has all changes that a decision has caused.
     *
     * @param elapsed how long the sweep has run in all programs together
     */
    record Progressed(Duration elapsed, List<Change> changes) implements SweepEntry {}

    /**
     * Trials that are about to start or continue have these configurations. A trial that never has such an entry has the one of {@link Search#configs}.
     *
     * @param values by the number of the trial, see {@code SpaceCodec}. They belong to the space of the last {@link Begun}
     */
    record Configured(Map<Integer, List<Double>> values) implements SweepEntry {}

    /** These failed trials start from the beginning, with the configurations that they have. */
    record Retried(List<Integer> trials) implements SweepEntry {}

    /** The new state of a trial, with the reports that it has made since its last change. */
    record Change(
            int trial,
            TrialStatus status,
            String cause,
            Counts counts,
            Duration computed,
            List<String> nodes,
            List<Report> reports) {}

    /**
     * The counters of one trial.
     *
     * @param rungs the number of rungs that the trial has passed
     */
    record Counts(int tasks, int failures, int losses, int rungs) {}

    record Report(double score, Value metrics) {}

    default RecordWriter encode() {
        var out = new RecordWriter();
        return switch (this) {
            case Begun(Map<String, String> definition, int trials, boolean afresh) ->
                out.number(1)
                        .list(
                                definition.entrySet(),
                                (_, option) -> out.text(option.getKey()).text(option.getValue()))
                        .number(trials)
                        .flag(afresh);
            case Progressed(Duration elapsed, List<Change> changes) ->
                out.number(2).number(elapsed.toNanos()).list(changes, SweepEntry::write);
            case Configured(Map<Integer, List<Double>> values) ->
                out.number(3)
                        .list(
                                values.entrySet(),
                                (_, trial) -> out.number(trial.getKey())
                                        .list(
                                                trial.getValue(),
                                                (_, value) -> out.number(Double.doubleToLongBits(value))));
            case Retried(List<Integer> trials) -> out.number(4).list(trials, (_, trial) -> out.number(trial));
        };
    }

    static SweepEntry decode(RecordReader in) {
        int kind = in.smallNumber();
        return switch (kind) {
            case 1 -> {
                Map<String, String> definition = new LinkedHashMap<>();
                for (int left = in.smallNumber(); left > 0; left--) definition.put(in.text(), in.text());
                yield new Begun(definition, in.smallNumber(), in.flag());
            }
            case 2 -> new Progressed(Duration.ofNanos(in.number()), in.list(SweepEntry::change));
            case 3 -> {
                Map<Integer, List<Double>> values = new LinkedHashMap<>();
                for (int left = in.smallNumber(); left > 0; left--)
                    values.put(in.smallNumber(), in.list(_ -> Double.longBitsToDouble(in.number())));
                yield new Configured(values);
            }
            case 4 -> new Retried(in.list(RecordReader::smallNumber));
            default -> throw RecordReader.unreadable("it is an entry of the unknown kind " + kind);
        };
    }

    private static void write(RecordWriter out, Change change) {
        Counts counts = change.counts();
        out.number(change.trial()).text(change.status().name()).text(change.cause());
        out.number(counts.tasks())
                .number(counts.failures())
                .number(counts.losses())
                .number(counts.rungs());
        out.number(change.computed().toNanos()).list(change.nodes(), RecordWriter::text);
        out.list(
                change.reports(),
                (_, report) ->
                        out.number(Double.doubleToLongBits(report.score())).value(report.metrics()));
    }

    private static Change change(RecordReader in) {
        return new Change(
                in.smallNumber(),
                TrialStatus.valueOf(in.text()),
                in.text(),
                new Counts(in.smallNumber(), in.smallNumber(), in.smallNumber(), in.smallNumber()),
                Duration.ofNanos(in.number()),
                in.list(RecordReader::text),
                in.list(_ -> new Report(Double.longBitsToDouble(in.number()), in.value())));
    }
}
