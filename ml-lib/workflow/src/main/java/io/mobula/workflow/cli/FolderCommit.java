package io.mobula.workflow.cli;

import io.mobula.api.spi.PrintableText;
import io.mobula.workflow.FolderChange;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.folder.FolderPaths;
import io.mobula.workflow.folder.LocalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The change that {@code mobula assets commit} describes.
 *
 * @param into empty for the top of the folder
 */
record FolderCommit(List<String> sources, String into, boolean replaces, List<String> removed) {
    FolderCommit {
        if (sources.isEmpty() && (removed.isEmpty() || replaces || !into.isEmpty()))
            throw new IllegalArgumentException("Name the files or folders to commit, or give only --remove");
    }

    /** Refuses a path to remove that does not exist, and two sources for one path. */
    FolderChange.Editor editor(FolderSnapshot before) throws IOException {
        for (String path : removed)
            if (before.files(FolderPaths.prefix(path), 1).isEmpty()
                    && (path.endsWith("/") || before.find(path).isEmpty()))
                throw new IllegalArgumentException("There is no '" + PrintableText.of(path)
                        + "' to remove. `mobula assets files` lists the paths");
        if (sources.size() > 1) checkDistinct();
        return change -> {
            removed.forEach(change::remove);
            String prefix = FolderPaths.prefix(into);
            if (replaces && prefix.isEmpty()) change.clear();
            else if (replaces) change.remove(prefix);
            for (String source : sources) {
                Path path = Path.of(source);
                if (Files.isDirectory(path)) change.putFolder(into, path);
                else change.put(prefix + path.getFileName(), path);
            }
        };
    }

    private void checkDistinct() throws IOException {
        var seen = new HashSet<String>();
        for (String source : sources) {
            Path path = Path.of(source);
            for (String name : Files.isDirectory(path)
                    ? LocalFiles.list(path).keySet()
                    : Set.of(String.valueOf(path.getFileName())))
                if (!seen.add(name))
                    throw new IllegalArgumentException(PrintableText.of(
                            "Two of the sources have a file " + name + ". Commit them one by one, with --into"));
        }
    }
}
