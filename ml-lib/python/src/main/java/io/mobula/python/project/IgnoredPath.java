package io.mobula.python.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A file or folder that {@code .gitignore} has left out.
 *
 * @param path relative to the project; that of a folder ends with a slash
 * @param suffixes reads the suffixes of the names in the folder, at any depth. They are unknown for a file, and for a
 *     folder that is very large, is unreadable or has a link to a folder
 */
record IgnoredPath(String path, Supplier<Optional<Set<String>>> suffixes) {
    static IgnoredPath onDisk(Path project, String path) {
        return new IgnoredPath(path, () -> path.endsWith("/") ? suffixesIn(project.resolve(path)) : Optional.empty());
    }

    /** @param entry a path, or a folder with its suffixes, such as {@code data//csv/json} */
    static IgnoredPath ofUpload(String entry) {
        int end = entry.indexOf("//");
        if (end < 0) return new IgnoredPath(entry, Optional::empty);
        List<String> suffixes = List.of(entry.substring(end + 2).split("/", -1));
        return new IgnoredPath(entry.substring(0, end + 1), () -> Optional.of(Set.copyOf(suffixes)));
    }

    /** The text after the last dot, in lower case. */
    static String suffix(String name) {
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    private static Optional<Set<String>> suffixesIn(Path folder) {
        try (Stream<Path> walk = Files.walk(folder.toRealPath())) {
            List<Path> paths = walk.skip(1).limit(ProjectFiles.MAX_FILES + 1L).toList();
            if (paths.size() > ProjectFiles.MAX_FILES) return Optional.empty();
            if (paths.stream().filter(Files::isSymbolicLink).anyMatch(Files::isDirectory)) return Optional.empty();
            return Optional.of(paths.stream()
                    .map(path -> String.valueOf(path.getFileName()))
                    .filter(name -> name.contains("."))
                    .map(IgnoredPath::suffix)
                    .collect(Collectors.toSet()));
        } catch (IOException | UncheckedIOException unreadable) {
            return Optional.empty();
        }
    }
}
