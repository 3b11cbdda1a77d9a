package io.mobula.notification.lineage.exec;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.notification.send.Receipt;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Streams;
import io.mobula.run.record.RecordJournal;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads and changes the target and the progress of its delivery. Methods block. */
public record LineageStore(RecordJournal journal) {
    static final String KIND = "openlineage";
    private static final String STREAM = Duty.stream(KIND, "target");

    /** @param position the transaction up to which the changes of all runs are sent */
    public record Progress(
            long position, long sent, long refused, Optional<String> lastRefusal, Optional<String> problem) {
        Progress at(long transaction) {
            return new Progress(Math.max(position, transaction), sent, refused, lastRefusal, problem);
        }

        Progress after(Receipt receipt) {
            Optional<String> detail = Optional.of(receipt.detail());
            return switch (receipt.kind()) {
                case DELIVERED -> new Progress(position, sent + 1, refused, lastRefusal, Optional.empty());
                case REFUSED -> new Progress(position, sent, refused + 1, detail, Optional.empty());
                case FAILED -> new Progress(position, sent, refused, lastRefusal, detail);
            };
        }
    }

    public record State(Destination destination, Progress progress, long version) {}

    public Optional<State> find() {
        return journal.find(STREAM).map(stream -> {
            var in = new RecordReader(stream.header());
            Destination destination = Destination.read(in);
            var progress = new Progress(
                    in.number(),
                    in.number(),
                    in.number(),
                    in.optional(RecordReader::text),
                    in.optional(RecordReader::text));
            return new State(destination, progress, stream.version());
        });
    }

    /** A first target begins at the present. A later one continues where the one before has stopped. */
    public void set(Destination destination) {
        while (true) {
            Optional<State> old = find();
            if (old.map(State::destination).equals(Optional.of(destination))) return;
            long position = old.map(state -> state.progress().position()).orElseGet(new RunFeed(journal)::present);
            var fresh = new Progress(position, 0, 0, Optional.empty(), Optional.empty());
            if (commit(
                    change(new State(destination, fresh, old.map(State::version).orElse(Journal.ABSENT))))) return;
        }
    }

    public boolean remove() {
        return find().isPresent() && commit(new Transaction().delete(STREAM));
    }

    /**
     * Changes the newest progress, together with the marks of runs. Does nothing if the target is removed.
     *
     * @param marks by the id of the run; empty for a run that is deleted
     */
    void update(UnaryOperator<Progress> how, Map<String, Optional<RunMark>> marks) {
        for (Optional<State> old = find(); old.isPresent(); old = find()) {
            Progress next = how.apply(old.get().progress());
            if (next.equals(old.get().progress()) && marks.isEmpty()) return;
            Transaction change =
                    change(new State(old.get().destination(), next, old.get().version()));
            marks.forEach((run, mark) -> mark.ifPresentOrElse(
                    known -> change.setHeader(markStream(run), known.toBytes()), () -> change.delete(markStream(run))));
            if (commit(change)) return;
        }
    }

    Optional<RunMark> mark(String run) {
        return journal.find(markStream(run)).map(stream -> RunMark.read(stream.header()));
    }

    /** The stream is among the run's data, so it is deleted with the run. */
    private static String markStream(String run) {
        return Streams.DATA.of(run, "notified", KIND);
    }

    private static Transaction change(State next) {
        var out = new RecordWriter();
        next.destination().write(out);
        Progress progress = next.progress();
        out.number(progress.position()).number(progress.sent()).number(progress.refused());
        out.optional(progress.lastRefusal(), RecordWriter::text).optional(progress.problem(), RecordWriter::text);
        return new Transaction().expect(STREAM, next.version()).setHeader(STREAM, out.toBytes());
    }

    private boolean commit(Transaction change) {
        return new RunStore(journal).commit(change).isPresent();
    }
}
