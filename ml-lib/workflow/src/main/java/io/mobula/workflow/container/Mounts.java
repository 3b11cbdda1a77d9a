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
        filesBeside(folder, variables).forEach(file -> isWritable.put(file, false));
        StepLocations.find().ifPresent(this::addAssets);
        isWritable.put(folder, true);
    }

    /** The files beside the program's folder that a variable names, such as the list of the step's assets. */
    static List<Path> filesBeside(Path folder, Map<String, String> variables) throws IOException {
        try (Stream<Path> beside = Files.list(folder.resolveSibling(""))) {
            return beside.filter(file -> !file.equals(folder) && variables.containsValue(file.toString()))
                    .toList();
        }
    }

    /** The name of the asset at each local path that the step on this thread reads or writes. */
    static Map<Path, String> localAssets() {
        var assets = new TreeMap<Path, String>();
        StepLocations.find().stream()
                .flatMap(step -> Stream.concat(step.inputs().stream(), step.outputs().stream()))
                .forEach(part -> localPath(part)
                        .ifPresent(path -> assets.put(path, part.use().asset())));
        return assets;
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

    List<String> options() {
        return isWritable.entrySet().stream()
                .map(mount -> option(mount.getKey(), mount.getKey()) + (mount.getValue() ? "" : ",readonly"))
                .toList();
    }

    /** All three engines read this option, whose value is a line of CSV. */
    static String option(Path onNode, Path inContainer) {
        return "--mount=type=bind," + field("source=" + onNode) + "," + field("destination=" + inContainer);
    }

    private static String field(String text) {
        return text.contains(",") || text.contains("\"") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
