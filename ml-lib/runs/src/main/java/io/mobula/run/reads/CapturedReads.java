package io.mobula.run.reads;

import io.mobula.api.spi.ReadWatch;
import io.mobula.api.spi.RunStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds out whether one task uses the old files at each {@link CapturedPath}. In doubt, it does. Only for one thread.
 */
final class CapturedReads implements AutoCloseable {
    /** Each task lists these folders. */
    private static final int MAX_ENTRIES = 2_000;

    /** @param name the path on the machine of the program */
    private record Place(String name, Path path, FileTree before, ReadWatch watch) {
        boolean isRead() throws IOException {
            Optional<Set<Path>> opened = watch.opened();
            if (opened.isEmpty()) return true;
            Set<Path> read = watch.read();
            for (Path file : opened.get()) {
                FileTree.Stamp old = before.files().get(file);
                // A database, or a file that is still open, has had no reader that closed it.
                if (old != null
                        && (read.contains(file)
                                || FileDigests.isDatabase(file)
                                || old.modified().equals(Files.getLastModifiedTime(file)))) return true;
            }
            return false;
        }
    }

    private final RunStorage storage;
    private final List<Place> places = new ArrayList<>();
    private final Map<String, Boolean> isRead = new TreeMap<>();

    CapturedReads(RunStorage storage) {
        this.storage = storage;
    }

    /** @param path one of the places at which the task finds the captured path with this name */
    void watch(String name, Path path) {
        if (!Files.exists(path)) return;
        Optional<Place> place = begin(name, path);
        place.ifPresent(places::add);
        isRead.merge(name, place.isEmpty(), Boolean::logicalOr);
    }

    private Optional<Place> begin(String name, Path path) {
        try {
            Path real = path.toRealPath();
            // The kernel reports a link's file in its own folder.
            return FileTree.named(real, MAX_ENTRIES)
                    .filter(tree -> tree.files().keySet().stream().noneMatch(Files::isSymbolicLink))
                    .flatMap(tree -> storage.watchReads(
                                    tree.isFolder() ? tree.folders() : List.of(real.resolveSibling("")))
                            .map(watch -> new Place(name, path, tree, watch)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** See {@link WorkWatch#useCopy}. */
    void useCopy(Optional<Path> original, Path copy) {
        List<Place> earlier = List.copyOf(places);
        close();
        for (Place place : earlier) {
            if (original.isEmpty()) isRead.put(place.name, true);
            watch(place.name, place.path);
            original.filter(place.path::startsWith)
                    .ifPresent(top -> watch(place.name, copy.resolve(top.relativize(place.path))));
        }
    }

    /** For each captured path that exists on this machine, whether the task may have read its old files. */
    Map<String, Boolean> soFar() {
        for (Place place : places)
            try {
                if (place.isRead()) isRead.put(place.name, true);
            } catch (IOException gone) {
                isRead.put(place.name, true);
            }
        return Map.copyOf(isRead);
    }

    @Override
    public void close() {
        places.forEach(place -> place.watch.close());
        places.clear();
    }
}
