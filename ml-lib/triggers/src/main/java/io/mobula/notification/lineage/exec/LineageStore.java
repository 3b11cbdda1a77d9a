package io.mobula.notification.lineage.exec;

import io.mobula.api.spi.Transaction;
import io.mobula.notification.send.Receipt;
import io.mobula.run.duty.Duty;
import io.mobula.run.log.RunFeed;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads and changes the target and the progress of its delivery. Methods block. */
public record LineageStore(RecordJournal journal) {
    static final String KIND = "openlineage";
    private static final String STREAM = Duty.stream(KIND, "target");

    /** @param position the transaction up to which the changes of all runs are sent */
    public record Progress(
            @Field(1) long position,
            @Field(2) long sent,
            @Field(3) long refused,
            @Field(4) Optional<String> lastRefusal,
            @Field(5) Optional<String> problem) {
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

    /** The header of the target's stream. */
    @StoredRecord(76)
    public record State(
            @Field(1) Destination destination, @Field(2) Progress progress) {}

    Header<State> header() {
        return journal.header(STREAM, State.class);
    }

    public Optional<State> find() {
        return header().value();
    }

    /** A first target begins at the present. A later one continues where the one before has stopped. */
    public void set(Destination destination) {
        journal.update(STREAM, State.class, old -> {
            if (old.map(State::destination).equals(Optional.of(destination))) return old;
            long position = old.map(state -> state.progress().position()).orElseGet(new RunFeed(journal)::present);
            return Optional.of(
                    new State(destination, new Progress(position, 0, 0, Optional.empty(), Optional.empty())));
        });
    }

    public boolean remove() {
        return find().isPresent()
                && journal.commit(new Transaction().delete(STREAM)).isPresent();
    }

    /**
     * Changes the newest progress, together with the marks of runs. Does nothing if the target is removed.
     *
     * @param marks by the id of the run; empty for a run that is deleted
     */
    void update(UnaryOperator<Progress> how, Map<String, Optional<RunMark>> marks) {
        journal.transact(change -> {
            Header<State> header = header();
            State old = header.value().orElse(null);
            if (old == null) return change;
            Progress next = how.apply(old.progress());
            if (next.equals(old.progress()) && marks.isEmpty()) return change;
            marks.forEach((run, mark) -> mark.ifPresentOrElse(
                    known -> RecordJournal.setHeader(change, markStream(run), known),
                    () -> change.delete(markStream(run))));
            return header.replace(change, new State(old.destination(), next));
        });
    }

    Optional<RunMark> mark(String run) {
        return journal.header(markStream(run), RunMark.class).value();
    }

    /** The stream is among the run's data, so it is deleted with the run. */
    private static String markStream(String run) {
        return Streams.DATA.of(run, "notified", KIND);
    }
}
