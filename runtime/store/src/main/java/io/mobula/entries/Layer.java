package io.mobula.entries;

import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** The changes of one period, sorted by name. Thread safety: any thread may read. */
sealed interface Layer permits MemoryLayer, SortedFile {
    /** The entry with this name, which may be a removal; null if this layer says nothing about the name. */
    @Nullable
    Entry find(byte[] name);

    /** The entries and removals from this name on. */
    Iterator<Entry> from(byte[] name);

    long sizeBytes();
}
