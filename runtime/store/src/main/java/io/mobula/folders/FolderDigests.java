package io.mobula.folders;

import io.mobula.api.spi.Hash64;
import io.mobula.folders.proto.FileEntry;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Divides the paths of a folder into parts with digests, so that two machines find their differences without a whole list. */
final class FolderDigests {
    private static final int PARTS = 1024;

    private FolderDigests() {}

    static int partOf(String path) {
        return Math.floorMod(path.hashCode(), PARTS);
    }

    /** They cover only the entries that travel. */
    static List<Long> of(List<FileEntry> entries) {
        long[] sums = new long[PARTS];
        for (FileEntry entry : entries) if (Entries.travels(entry)) sums[partOf(entry.getPath())] += digest(entry);
        return Arrays.stream(sums).boxed().toList();
    }

    private static long digest(FileEntry entry) {
        long hash = Hash64.combine(Hash64.of(entry.getPath()), entry.getKindValue());
        hash = Hash64.combine(hash, Hash64.of(entry.getSha256()));
        hash = Hash64.combine(hash, Hash64.of(entry.getLinkTarget()));
        hash = Hash64.combine(hash, entry.getPermissions());
        hash = Hash64.combine(hash, entry.getModifiedNanos());
        return Hash64.combine(hash, entry.getIdentity());
    }

    static List<Integer> equal(List<Long> one, List<Long> other) {
        return IntStream.range(0, Math.min(one.size(), other.size()))
                .filter(part -> one.get(part).equals(other.get(part)))
                .boxed()
                .toList();
    }
}
