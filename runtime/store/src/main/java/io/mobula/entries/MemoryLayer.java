package io.mobula.entries;

import java.util.Iterator;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** Changes that are in no file yet. Only the holder of the store's lock changes them, or asks for their size. */
final class MemoryLayer implements Layer {
    private final ConcurrentSkipListMap<byte[], Entry> entries = new ConcurrentSkipListMap<>(Entry.ORDER);
    private long sizeBytes;

    void put(Entry entry) {
        sizeBytes += entry.sizeBytes() - sizeOf(entries.put(entry.name(), entry));
    }

    /** Forgets the name, without marking a removal. */
    void drop(byte[] name) {
        sizeBytes -= sizeOf(entries.remove(name));
    }

    private static long sizeOf(@Nullable Entry entry) {
        return entry == null ? 0 : entry.sizeBytes();
    }

    Changes copy() {
        var changes = new Changes();
        entries.values().forEach(changes::add);
        return changes;
    }

    @Override
    public @Nullable Entry find(byte[] name) {
        return entries.get(name);
    }

    @Override
    public Iterator<Entry> from(byte[] name) {
        return entries.tailMap(name).values().iterator();
    }

    @Override
    public long sizeBytes() {
        return sizeBytes;
    }
}
