package io.mobula.run.reads;

import io.mobula.api.spi.OwnListings;
import io.mobula.api.spi.ProgramFiles;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files at one path, at one time. It has no files and no folders if the path does not exist. */
record FileTree(SortedMap<Path, Stamp> files, List<Path> folders) {
    static final String COMPILED = "__pycache__";
    static final int MAX_NAMED_ENTRIES = 20_000;
    private static final int MAX_TYPES = 50;
    private static final int MAX_DECLARED_ENTRIES = 100_000;

    /** @param key differs if the file was replaced */
    record Stamp(
            long sizeBytes, FileTime modified, @Nullable Object key) {}

    /** Leaves out hidden folders and compiled Python. Empty above the limit. */
    static Optional<FileTree> named(Path root) throws IOException {
        return at(root, MAX_NAMED_ENTRIES, true);
    }

    /** Like {@link #named}, with a lower limit. */
    static Optional<FileTree> named(Path root, int maxEntries) throws IOException {
        return at(root, maxEntries, true);
    }

    /** Empty above the limit. */
    static Optional<FileTree> declared(Path root) throws IOException {
        return at(root, MAX_DECLARED_ENTRIES, false);
    }

    private static Optional<FileTree> at(Path root, int maxEntries, boolean skipsHidden) throws IOException {
        var tree = new FileTree(new TreeMap<>(), new ArrayList<>());
        Files.walkFileTree(root, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes facts) {
                if (isSkipped(folder) || isPlaceholder(folder, facts)) return FileVisitResult.SKIP_SUBTREE;
                OwnListings.announce(folder);
                tree.folders.add(folder);
                return next();
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
                if (facts.isRegularFile() && !isPlaceholder(file, facts))
                    tree.files.put(file, new Stamp(facts.size(), facts.lastModifiedTime(), facts.fileKey()));
                return next();
            }

            // The step cannot read such a file either.
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException goneOrForbidden) {
                return FileVisitResult.CONTINUE;
            }

            private boolean isSkipped(Path path) {
                return skipsHidden && !path.equals(root) && (isHidden(path) || path.endsWith(COMPILED));
            }

            private FileVisitResult next() {
                return tree.size() > maxEntries ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }
        });
        return tree.size() > maxEntries ? Optional.empty() : Optional.of(tree);
    }

    private static boolean isPlaceholder(Path path, BasicFileAttributes facts) {
        return (facts.isDirectory() || facts.size() == 0) && ProgramFiles.isPlaceholder(path);
    }

    static boolean isListable(Path folder) {
        try {
            return named(folder).isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    static boolean isHidden(Path path) {
        return String.valueOf(path.getFileName()).startsWith(".");
    }

    long sizeBytes() {
        return files.values().stream().mapToLong(Stamp::sizeBytes).sum();
    }

    int size() {
        return files.size() + folders.size();
    }

    /** The order of the folders does not count. */
    boolean hasSameFiles(FileTree other) {
        return files.equals(other.files) && folders.size() == other.folders.size();
    }

    boolean isFolder() {
        return !folders.isEmpty();
    }

    /** The suffixes of its files that are not hidden. */
    List<String> types() {
        return files.keySet().stream()
                .filter(file -> !isHidden(file))
                .map(FileTree::type)
                .distinct()
                .sorted()
                .limit(MAX_TYPES)
                .toList();
    }

    static String type(Path file) {
        return PathTexts.type(String.valueOf(file.getFileName()));
    }
}
