package io.mobula.entries;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Changes of entries that are saved together, in their order. Not thread-safe. */
public final class Changes implements Iterable<Entry> {
    private final List<Entry> entries = new ArrayList<>();
    private long sizeBytes;

    public void put(byte[] name, byte[] value) {
        add(new Entry(name, value));
    }

    public void remove(byte[] name) {
        add(new Entry(name, null));
    }

    void add(Entry entry) {
        entries.add(entry);
        sizeBytes += entry.sizeBytes();
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public Iterator<Entry> iterator() {
        return entries.iterator();
    }

    /** The stored form, which later releases must read. */
    public byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(sizeBytes));
        for (Entry entry : entries) {
            byte[] value = entry.value();
            bytes.putInt(entry.name().length).putInt(value == null ? Entry.REMOVED : value.length);
            bytes.put(entry.name());
            if (value != null) bytes.put(value);
        }
        return bytes.array();
    }

    public static Changes decode(byte[] encoded) {
        var changes = new Changes();
        for (ByteBuffer bytes = ByteBuffer.wrap(encoded); bytes.hasRemaining(); ) {
            var name = new byte[bytes.getInt()];
            int length = bytes.getInt();
            bytes.get(name);
            byte[] value = length == Entry.REMOVED ? null : new byte[length];
            if (value != null) bytes.get(value);
            changes.add(new Entry(name, value));
        }
        return changes;
    }
}
