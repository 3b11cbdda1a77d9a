package io.mobula.journal;

import io.mobula.api.spi.ProjectJournal;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SavedValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The bytes that each project stores: its streams, and each file that they keep, once. A file that several projects keep
 * counts for each. Not thread-safe.
 */
final class ProjectSizes {
    private final Map<ProjectName, long[]> bytes = new HashMap<>();

    /** The number of streams that keep a file, by owner. The default project is left out to save memory: it has the rest. */
    private final Map<SavedValue.File, Map<Optional<ProjectName>, Integer>> keepers = new HashMap<>();

    private long totalBytes;

    long total() {
        return totalBytes;
    }

    long of(ProjectName project) {
        long[] sum = bytes.get(project);
        return sum == null ? 0 : sum[0];
    }

    void add(String stream, long change) {
        Optional<ProjectName> owner = ProjectJournal.ownerOf(stream);
        if (owner.isEmpty()) return;
        long[] sum = bytes.computeIfAbsent(owner.get(), _ -> new long[1]);
        sum[0] += change;
        totalBytes += change;
        if (sum[0] == 0) bytes.remove(owner.get());
    }

    /**
     * @param change 1 if the stream begins to keep the file, and -1 if it stops
     * @param allStreams the number of streams that kept the file before
     */
    void keep(String stream, SavedValue.File file, int change, int allStreams) {
        Optional<ProjectName> owner = ProjectJournal.ownerOf(stream);
        int before = streams(owner, file, allStreams);
        if (before == 0 || before + change == 0) add(stream, change * file.sizeBytes());
        if (isDefault(owner)) return;
        var owners = keepers.computeIfAbsent(file, _ -> HashMap.newHashMap(1));
        if (owners.merge(owner, change, Integer::sum) == 0) owners.remove(owner);
        if (owners.isEmpty()) keepers.remove(file);
    }

    /** The number of the owner's streams that keep the file. */
    int streams(Optional<ProjectName> owner, SavedValue.File file, int allStreams) {
        var owners = keepers.getOrDefault(file, Map.of());
        if (!isDefault(owner)) return owners.getOrDefault(owner, 0);
        int rest = allStreams;
        for (int streams : owners.values()) rest -= streams;
        return rest;
    }

    private static boolean isDefault(Optional<ProjectName> owner) {
        return owner.isPresent() && owner.get().isDefault();
    }
}
