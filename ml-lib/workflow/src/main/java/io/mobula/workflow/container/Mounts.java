package io.mobula.workflow.container;

import io.mobula.workflow.catalog.CatalogPaths;
import io.mobula.workflow.catalog.StepLocations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The paths of the node that a container sees. Each has the same name inside, so variables with paths stay right. */
final class Mounts {
    private final Map<Path, Boolean> isWritable = new TreeMap<>();

    /** @param folder the folder of the program */
    Mounts(Path folder, Map<String, String> variables) throws IOException {
        try (Stream<Path> beside = Files.list(folder.resolveSibling(""))) {
            // Such as the list of the step's assets.
            beside.filter(file -> variables.containsValue(file.toString()))
                    .forEach(file -> isWritable.put(file, false));
        }
        StepLocations.find().ifPresent(this::addAssets);
        isWritable.put(folder, true);
    }

    private void addAssets(StepLocations step) {
        var inputs = new HashMap<String, Path>(); // one mount for all partitions of an asset
        for (StepLocations.Part part : step.inputs())
            localPath(part).ifPresent(path -> inputs.merge(part.use().asset(), path, Mounts::commonFolder));
        for (Path path : inputs.values()) if (Files.exists(path)) isWritable.put(path, false);
        for (StepLocations.Part part : step.outputs())
            localPath(part).ifPresent(path -> isWritable.put(path.resolveSibling(""), true));
    }

    /** The path up to its first wildcard; empty for a URL. */
    private static Optional<Path> localPath(StepLocations.Part part) {
        return part.location()
                .filter(location -> !CatalogPaths.isUrl(location.path()))
                .map(location -> Path.of(location.path().replaceFirst("[^/*?]*[*?].*", "")));
    }

    private static Path commonFolder(Path one, Path other) {
        Path folder = one;
        while (!other.startsWith(folder)) folder = Objects.requireNonNull(folder.getParent());
        return folder;
    }

    /** All three engines read this option, whose value is a line of CSV. */
    List<String> options() {
        return isWritable.entrySet().stream()
                .map(mount -> "--mount=type=bind," + field("source=" + mount.getKey()) + ","
                        + field("destination=" + mount.getKey()) + (mount.getValue() ? "" : ",readonly"))
                .toList();
    }

    private static String field(String text) {
        return text.contains(",") || text.contains("\"") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
