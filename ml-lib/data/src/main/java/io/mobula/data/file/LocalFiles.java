package io.mobula.data.file;

import io.mobula.data.TableException;
import io.mobula.workflow.spi.Glob;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Lists the files of a pattern in the file system. */
final class LocalFiles {
    private LocalFiles() {}

    static String absolute(String pattern) {
        if (pattern.isBlank()) throw new IllegalArgumentException("The path of a table must not be blank");
        return Path.of(pattern).toAbsolutePath().toString();
    }

    static List<InputFile> list(String pattern) {
        try {
            Path path = Path.of(pattern);
            if (Files.isRegularFile(path)) {
                return List.of(LocalFile.of(path, Files.readAttributes(path, BasicFileAttributes.class)));
            }
            Glob glob = Files.isDirectory(path) ? Glob.folder(pattern) : Glob.of(pattern);
            Path folder = Path.of(glob.folder());
            List<InputFile> files = Files.isDirectory(folder) ? walk(folder, glob) : List.of();
            if (!files.isEmpty()) return files;
            for (Path missing = folder; missing != null && !Files.exists(missing); missing = missing.getParent())
                if (Files.exists(FolderDestination.setAside(missing))) throw halfReplaced(missing.toString());
            throw new TableException(
                    TableException.Code.TABLE_NO_FILES,
                    "No file matches " + pattern + ". "
                            + (Files.isDirectory(folder)
                                    ? "Check the pattern: * stays within a folder, ** goes into subfolders, and both"
                                            + " skip names that begin with . or _."
                                    : (folder.equals(path) ? "It" : "The folder " + folder) + " does not exist."
                                            + " A relative path begins at the working folder, and a submitted job has its own."));
        } catch (IOException e) {
            throw new TableException(
                    TableException.Code.TABLE_BAD_FILE,
                    "Could not list the files of " + pattern + ": " + e + ". Check the permissions and the links.",
                    e);
        }
    }

    private static TableException halfReplaced(String output) {
        Path old = FolderDestination.setAside(Path.of(output));
        return new TableException(
                TableException.Code.TABLE_BAD_FILE,
                "A write has not finished replacing " + output + ". If it no longer runs, "
                        + (Files.exists(Path.of(output))
                                ? "delete " + old + ", which holds the old rows."
                                : "write again, or rename " + old + " to " + output + " to get the old rows back."));
    }

    private static List<InputFile> walk(Path folder, Glob glob) throws IOException {
        var files = new ArrayList<InputFile>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), glob.depth(), new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (attributes.isDirectory()
                        || !glob.matches(folder.relativize(file).toString())) {
                    return FileVisitResult.CONTINUE;
                }
                if (!attributes.isRegularFile()) throw new IOException(file + " is a broken link, a pipe or a device");
                String parent = String.valueOf(file.getParent());
                if (parent.endsWith(FolderDestination.BEING_REPLACED) && !folder.equals(file.getParent()))
                    throw halfReplaced(parent.substring(0, parent.lastIndexOf('.')));
                files.add(LocalFile.of(file, attributes));
                return FileVisitResult.CONTINUE;
            }
        });
        files.sort(Comparator.comparing(InputFile::name));
        return files;
    }
}
