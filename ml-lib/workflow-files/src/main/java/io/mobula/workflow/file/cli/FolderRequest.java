package io.mobula.workflow.file.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.file.folder.Places;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The arguments that {@code mobula apply} and {@code mobula plan} share.
 *
 * @param paths one folder, or else files and Python functions
 */
record FolderRequest(
        List<Path> paths,
        Optional<String> source,
        Optional<String> environment,
        boolean prunes,
        boolean takesOver,
        boolean dropsWaiting) {
    FolderRequest {
        if (paths.size() > 1 && paths.stream().anyMatch(Files::isDirectory))
            throw new IllegalArgumentException("Give either one folder, or files");
        if (prunes && !Files.isDirectory(paths.getFirst()))
            throw new IllegalArgumentException(
                    PrintableText.of("--prune needs all files of a source, and " + paths.getFirst() + " is no folder"));
        paths = paths.stream().map(FolderRequest::absolute).distinct().toList();
    }

    /** A link to a file belongs to the source of the link's folder, as in the search of that folder. */
    private static Path absolute(Path path) {
        if (Files.isDirectory(path)) return Places.real(path);
        return Places.real(path.toAbsolutePath().resolveSibling("")).resolve(String.valueOf(path.getFileName()));
    }

    boolean isFolder() {
        return Files.isDirectory(paths.getFirst());
    }

    /** Only for a request that {@link #isFolder}. */
    Path folder() {
        return paths.getFirst();
    }

    /** Whether the folder has all files of this source. */
    boolean covers(SourceFolder source) {
        return isFolder() && source.manifest().folder().startsWith(folder());
    }
}
