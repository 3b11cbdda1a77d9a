package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.runs.IndexedStep.Records;
import io.mobula.run.log.EventBatch;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.StepPaths;
import io.mobula.run.log.Streams;
import io.mobula.run.view.CommandExits;
import io.mobula.run.view.RunProgress;
import io.mobula.run.view.StepLog;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads the log of a run in parts. An offset is the index of a record of the run's events. */
record RunLogs(RunReader reader) {
    /** An answer ends with the record that reaches one of these limits. */
    private static final int MOST_CHARS = 256 << 10;

    private static final int MOST_ENTRIES = 2_000;
    private static final int MOST_READS = 16;

    record Entry(String step, String kind, String text, Optional<Instant> time) {
        static Entry of(StepLog entry) {
            return new Entry(entry.step(), Texts.word(entry.kind()), entry.text(), Optional.empty());
        }

        Entry at(RunEvent event, CommandExits exits) {
            OptionalLong millis = switch (event) {
                case RunEvent.Printed printed -> printed.atMillis();
                case RunEvent.Began began -> OptionalLong.of(began.atMillis());
                case RunEvent.Failed failed -> OptionalLong.of(failed.atMillis());
                default -> OptionalLong.empty();
            };
            return new Entry(
                    step,
                    kind,
                    exits.read(event).or(() -> OwnFailures.plainMessage(event)).orElse(text),
                    millis.stream().mapToObj(Instant::ofEpochMilli).findFirst());
        }
    }

    record Part(List<Entry> entries, long nextOffset, boolean more, boolean ended) {}

    Part read(ApiRequest request) throws InterruptedException, ExecutionException {
        String id = request.path("id");
        String step = request.query("step").orElse("");
        int offset = request.integer("offset");
        long endNanos = System.nanoTime() + request.millis("waitMillis").toNanos();
        String stream = Streams.EVENTS.of(id);
        while (true) {
            long version = reader.store().journal().version(stream);
            Part part = read(reader.steps(id), step, offset);
            long leftNanos = endNanos - System.nanoTime();
            if (!part.entries().isEmpty() || part.more() || part.ended() || leftNanos <= 0) return part;
            offset = (int) part.nextOffset();
            reader.store()
                    .journal()
                    .changed(stream, version)
                    .copy()
                    .completeOnTimeout(null, leftNanos, TimeUnit.NANOSECONDS)
                    .get();
            // A busy run changes all the time, and each look at it costs a pass over its steps.
            TimeUnit.NANOSECONDS.sleep(Math.min(endNanos - System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(200)));
        }
    }

    private Part read(StepSnapshot run, String step, int offset) {
        String id = run.summary().id();
        Records range = step.isEmpty() ? new Records(0, run.records() - 1) : range(run, step);
        var entries = new ArrayList<Entry>();
        int chars = 0;
        // An offset beyond the end is from before a loop dropped its finished rounds.
        int next = nextRecord(run, Math.max(range.first(), offset > run.records() ? 0 : offset), range);
        CommandExits exits = exitsBefore(run, next, range);
        for (int reads = 0; next < run.records() && reads < MOST_READS && !isFull(entries, chars); reads++) {
            int first = next;
            List<EventBatch> page = reader.store().journal().page(Streams.EVENTS.of(id), first, EventBatch.class);
            while (next < Math.min(run.records(), first + page.size()) && !isFull(entries, chars)) {
                int before = entries.size();
                page.get(next - first)
                        .events()
                        .forEach(event -> StepLog.of(event)
                                .filter(entry -> StepLog.isSelected(entry.step(), step))
                                .ifPresent(entry -> entries.add(Entry.of(entry).at(event, exits))));
                for (Entry entry : entries.subList(before, entries.size()))
                    chars += entry.text().length();
                next = nextRecord(run, next + 1, range);
            }
        }
        boolean more = next < run.records();
        boolean ended = !more && run.summary().state().hasEnded();
        // The end of a run adds a record, so a reader that is at the end has got this entry.
        boolean atEnd = ended && (offset < run.records() || offset == 0);
        if (atEnd)
            for (StepLog entry : new RunProgress(reader.store().journal(), id).log())
                if (step.isEmpty() || step.equals(entry.step())) entries.add(Entry.of(entry));
        if (atEnd && step.isEmpty())
            reader.store().ending(id).flatMap(StepLog::of).map(Entry::of).ifPresent(entries::add);
        return new Part(entries, next, more, ended);
    }

    /** A reader that follows the log may get a command's last output in one part, and its failure in the next. */
    private CommandExits exitsBefore(StepSnapshot run, int next, Records range) {
        var exits = new CommandExits();
        if (next >= run.records()) return exits;
        for (int record = Math.max(range.first(), next - RunReader.MAX_OUTPUT_RECORDS); record < next; record++)
            if (run.logRecords().get(record))
                reader.events(run.summary().id(), record).forEach(exits::read);
        return exits;
    }

    private static boolean isFull(List<Entry> entries, int chars) {
        return chars >= MOST_CHARS || entries.size() >= MOST_ENTRIES;
    }

    /** The next record within the range that has entries of the log, or else the end of all records. */
    private static int nextRecord(StepSnapshot run, int from, Records range) {
        int next = run.logRecords().nextSetBit(from);
        return next < 0 || next > range.last() ? run.records() : next;
    }

    /** The records in which the selected steps have events. It is empty if none has begun. */
    private static Records range(StepSnapshot run, String selection) {
        if (!run.omitted().isEmpty()) return new Records(0, run.records() - 1);
        return Stream.concat(run.discarded().stream(), run.rows().stream().map(StepSnapshot.Row::step))
                .filter(step ->
                        StepPaths.isWithin(step.path(), selection) || StepPaths.isWithin(step.name(), selection))
                .map(IndexedStep::records)
                .reduce((a, b) -> new Records(Math.min(a.first(), b.first()), Math.max(a.last(), b.last())))
                .orElse(new Records(0, -1));
    }
}
