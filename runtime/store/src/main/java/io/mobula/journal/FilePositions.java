package io.mobula.journal;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.SavedValue;
import java.util.function.Consumer;

/**
 * The files that one stream keeps, with the positions of their items. Every run keeps all jars of its program, so this
 * table uses two arrays: about 20 bytes for each file, a third of a {@code HashMap}. Not thread-safe.
 */
final class FilePositions {
    private SavedValue.File[] files = new SavedValue.File[2];
    /** A slot is free if its position is {@link StreamIndex#NOWHERE}. */
    private long[] positions = new long[2];

    private int size;

    /** {@link StreamIndex#NOWHERE} if the stream does not keep the file. */
    long get(SavedValue.File file) {
        return positions[slot(file)];
    }

    /** Returns whether the file is new. */
    boolean put(SavedValue.File file, long position) {
        boolean isNew = set(file, position);
        if (isNew && ++size * 4L > files.length * 3L) grow();
        return isNew;
    }

    void forEach(Consumer<SavedValue.File> each) {
        for (int i = 0; i < files.length; i++) if (positions[i] != StreamIndex.NOWHERE) each.accept(files[i]);
    }

    @CanIgnoreReturnValue
    private boolean set(SavedValue.File file, long position) {
        int slot = slot(file);
        boolean isNew = positions[slot] == StreamIndex.NOWHERE;
        files[slot] = file;
        positions[slot] = position;
        return isNew;
    }

    private int slot(SavedValue.File file) {
        int mask = files.length - 1;
        int hash = file.hashCode() * 0x9e3779b9;
        int slot = (hash ^ (hash >>> 16)) & mask;
        while (positions[slot] != StreamIndex.NOWHERE && !files[slot].equals(file)) slot = (slot + 1) & mask;
        return slot;
    }

    private void grow() {
        SavedValue.File[] oldFiles = files;
        long[] oldPositions = positions;
        files = new SavedValue.File[2 * oldFiles.length];
        positions = new long[files.length];
        for (int i = 0; i < oldFiles.length; i++)
            if (oldPositions[i] != StreamIndex.NOWHERE) set(oldFiles[i], oldPositions[i]);
    }
}
