package io.mobula.run.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.SavedValue;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the fields that a {@link RecordWriter} has written. Throws {@link IllegalStateException} for other bytes. */
public final class RecordReader {
    private final ByteBuffer bytes;

    public RecordReader(byte[] record) {
        bytes = ByteBuffer.wrap(record);
        long version = number();
        if (version != RecordWriter.VERSION) throw unreadable("it is in format " + version);
    }

    public long number() {
        long value = 0;
        for (int shift = 0; hasMore(); shift += 7) {
            byte next = bytes.get();
            value |= (next & 0x7fL) << shift;
            if (next >= 0) return value;
        }
        throw unreadable("it ends too early");
    }

    public int smallNumber() {
        return below(Integer.MAX_VALUE);
    }

    public boolean flag() {
        return number() != 0;
    }

    public <E extends Enum<E>> E constant(E[] all) {
        return all[below(all.length)];
    }

    public String text() {
        return new String(bytes(), UTF_8);
    }

    public <T> List<T> list(Function<RecordReader, T> each) {
        int count = length();
        var items = new ArrayList<T>(count);
        for (int i = 0; i < count; i++) items.add(each.apply(this));
        return items;
    }

    /** The entries are in the order in which they were written. */
    public <T> Map<String, T> map(Function<RecordReader, T> each) {
        var entries = new LinkedHashMap<String, T>();
        for (int left = length(); left > 0; left--) entries.put(text(), each.apply(this));
        return entries;
    }

    public <T> SortedMap<String, T> sortedMap(Function<RecordReader, T> each) {
        return new TreeMap<>(map(each));
    }

    public <T> Optional<T> optional(Function<RecordReader, T> present) {
        return list(present).stream().findFirst();
    }

    public Value value() {
        return new Value(new SavedValue(bytes(), files()), flag());
    }

    List<SavedValue.File> files() {
        return list(_ -> new SavedValue.File(text(), number()));
    }

    public boolean hasMore() {
        return bytes.hasRemaining();
    }

    public byte[] bytes() {
        var value = new byte[length()];
        bytes.get(value);
        return value;
    }

    private int length() {
        int length = smallNumber();
        if (length > bytes.remaining()) throw unreadable("it ends too early");
        return length;
    }

    private int below(int limit) {
        long value = number();
        if (value < 0 || value >= limit) throw unreadable("it has the unknown number " + value);
        return (int) value;
    }

    public static IllegalStateException unreadable(String why) {
        return new IllegalStateException("A record of a run cannot be read: " + why
                + ". If a newer release of Mobula has written it, use that release");
    }
}
