package io.mobula.run.log;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The progress that a library keeps with a run: a log of entries, and slots that each hold one replaceable value. The
 * library decides what both mean. They are deleted with the run.
 *
 * @param id the id of the run
 */
public record RunData(RunStorage storage, String id) {
    /** A larger entry is saved as a file, so that no entry is too large for a transaction. */
    private static final int MOST_INLINE_BYTES = 512 << 10;

    /** The value in a slot, with the number of the iteration that it belongs to. */
    public record Slot(long iteration, Value value) {}

    /** The stream of the log. Its name is the prefix of the slots' streams. */
    public String log() {
        return Streams.DATA.of(id, "");
    }

    /** Reads the entries from this one on, and returns the index of the next. */
    public long read(long from, Consumer<RecordReader> each) {
        return store().read(log(), from, record -> {
            var in = new RecordReader(record);
            boolean isFile = in.flag();
            SavedValue entry = in.value().saved();
            Object bytes = isFile ? storage.load(entry, RunData.class.getClassLoader()) : entry.bytes();
            each.accept(new RecordReader((byte[]) Objects.requireNonNull(bytes)));
        });
    }

    /** @param named the values within the entry, whose files must stay */
    public void append(Transaction change, RecordWriter entry, List<Value> named) {
        boolean isFile = entry.size() > MOST_INLINE_BYTES;
        SavedValue saved = isFile
                ? storage.save(entry.toBytes(), "the progress of " + id)
                : new SavedValue(entry.toBytes(), List.of());
        change.append(
                        log(),
                        new RecordWriter()
                                .flag(isFile)
                                .value(new Value(saved, false))
                                .toBytes())
                .keep(log(), saved.files());
        named.forEach(value -> change.keep(log(), value.saved().files()));
    }

    /** The names of the slots that begin with the prefix, without it. */
    public List<String> slots(String prefix) {
        var names = new ArrayList<String>();
        String start = log() + prefix;
        store().forEach(start, stream -> names.add(stream.name().substring(start.length())));
        return names;
    }

    public Optional<Slot> get(String slot) {
        return RecordJournal.of(storage).read(log() + slot, 0).stream()
                .findFirst()
                .map(RecordReader::new)
                .map(in -> new Slot(in.number(), in.value()));
    }

    public void put(Transaction change, String slot, Slot content) {
        String stream = log() + slot;
        byte[] record = new RecordWriter()
                .number(content.iteration())
                .value(content.value())
                .toBytes();
        change.delete(stream)
                .append(stream, record)
                .keep(stream, content.value().saved().files());
    }

    public void remove(Transaction change, String slot) {
        change.delete(log() + slot);
    }

    private RunStore store() {
        return new RunStore(RecordJournal.of(storage));
    }
}
