package io.mobula.run.log;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The progress that a library keeps with a run: a log of entries, and slots that each hold one replaceable record. The
 * library decides what both mean. They are deleted with the run.
 *
 * @param id the id of the run
 */
public record RunData(RunStorage storage, String id) {
    /** A larger entry is saved as a file, so that no entry is too large for a transaction. */
    private static final int MOST_INLINE_BYTES = 512 << 10;

    /** A {@link StoredRecord} that is an entry of the log or the content of a slot. */
    public interface Item {
        /** The values within the record, whose files must stay. */
        default List<Value> keptValues() {
            return List.of();
        }
    }

    /** A checkpoint in a slot. */
    @StoredRecord(91)
    public record Checkpoint(
            @Field(1) long iteration, @Field(2) Value value) implements Item {
        @Override
        public List<Value> keptValues() {
            return List.of(value);
        }
    }

    /** The content of a slot that holds nothing but a value. */
    @StoredRecord(92)
    public record OneValue(@Field(1) Value value) implements Item {
        @Override
        public List<Value> keptValues() {
            return List.of(value);
        }
    }

    /** The time at which the sweep in a workflow's run has ended. The summary of that run has only the workflow's times. */
    @StoredRecord(104)
    public record End(@Field(1) long millis) implements Item {
        public static final String SLOT = "end";
    }

    /** A record of the log. It holds the bytes of a library's entry, which is a stored record itself. */
    @StoredRecord(90)
    sealed interface Envelope {
        @Field(1)
        @SuppressWarnings("ArrayRecordComponent") // never compared or changed
        record Inline(@Field(1) byte[] entry) implements Envelope {}

        @Field(2)
        record InFile(
                @Field(value = 1, as = StoredBytes.class) SavedValue entry) implements Envelope {}
    }

    /** The stream of the log. Its name is the prefix of the slots' streams. */
    public String log() {
        return Streams.DATA.of(id, "");
    }

    /** Reads the entries from this one on, and returns the index of the next. */
    public <T extends Item> long read(long from, Class<T> type, Consumer<T> each) {
        return journal()
                .read(log(), from, Envelope.class, envelope -> each.accept(RecordCodec.read(open(envelope), type)));
    }

    private byte[] open(Envelope envelope) {
        return switch (envelope) {
            case Envelope.Inline(byte[] entry) -> entry;
            case Envelope.InFile(SavedValue entry) ->
                (byte[]) Objects.requireNonNull(storage.load(entry, RunData.class.getClassLoader()));
        };
    }

    public void append(Transaction change, Item entry) {
        byte[] bytes = RecordCodec.bytes(entry);
        if (bytes.length <= MOST_INLINE_BYTES) RecordJournal.append(change, log(), new Envelope.Inline(bytes));
        else {
            SavedValue saved = storage.save(bytes, "the progress of " + id);
            RecordJournal.append(change, log(), new Envelope.InFile(saved)).keep(log(), saved.files());
        }
        keepValues(change, log(), entry);
    }

    /** The names of the slots that begin with the prefix, without it. */
    public List<String> slots(String prefix) {
        var names = new ArrayList<String>();
        String start = log() + prefix;
        journal().forEach(start, stream -> names.add(stream.name().substring(start.length())));
        return names;
    }

    public <T extends Item> Optional<T> get(String slot, Class<T> type) {
        return journal().record(log() + slot, 0, type);
    }

    public void put(Transaction change, String slot, Item content) {
        String stream = log() + slot;
        RecordJournal.append(change.delete(stream), stream, content);
        keepValues(change, stream, content);
    }

    public void remove(Transaction change, String slot) {
        change.delete(log() + slot);
    }

    private static void keepValues(Transaction change, String stream, Item item) {
        item.keptValues().forEach(value -> change.keep(stream, value.saved().files()));
    }

    private RecordJournal journal() {
        return RecordJournal.of(storage);
    }
}
