package io.mobula.python.project;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;

import io.mobula.api.spi.OwnListings;
import io.mobula.api.spi.ProgramFiles;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * One file or folder of a project's data, as this node has it at one moment.
 *
 * @param name its path in the project
 * @param entries by their paths relative to the original, which is itself the empty path
 */
record DataItem(String name, Path original, SortedMap<String, Stamp> entries) {
    /** Changes with each write. That of a folder is constant. */
    record Stamp(boolean isFolder, long sizeBytes, long modifiedMicros) {
        static Stamp of(BasicFileAttributes facts) {
            return facts.isDirectory()
                    ? new Stamp(true, 0, 0)
                    : new Stamp(false, facts.size(), facts.lastModifiedTime().to(TimeUnit.MICROSECONDS));
        }
    }

    /** An amount of data. */
    record Size(long bytes, long entries) {
        boolean holds(Size other) {
            return other.bytes <= bytes && other.entries <= entries;
        }

        Size minus(Size other) {
            return new Size(bytes - other.bytes, entries - other.entries);
        }
    }

    /** Follows links, and skips what cannot be read. Empty if the item is larger than the limit. */
    static Optional<DataItem> survey(String name, Path original, Size limit) throws IOException {
        var entries = new TreeMap<String, Stamp>();
        var visitor = new SimpleFileVisitor<Path>() {
            private Size left = limit;

            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes facts) {
                return visitFile(folder, facts);
            }

            @Override
            public FileVisitResult visitFile(Path entry, BasicFileAttributes facts) {
                if (!facts.isRegularFile() && !facts.isDirectory()) return FileVisitResult.CONTINUE;
                if (ProgramFiles.isPlaceholder(entry))
                    return facts.isDirectory() ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                if (facts.isDirectory()) OwnListings.announce(entry);
                Stamp stamp = Stamp.of(facts);
                entries.put(original.relativize(entry).toString(), stamp);
                left = left.minus(new Size(stamp.sizeBytes, 1));
                return fits() ? FileVisitResult.CONTINUE : FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path entry, IOException goneOrLoop) {
                return FileVisitResult.CONTINUE;
            }

            boolean fits() {
                return left.holds(new Size(0, 0));
            }
        };
        Files.walkFileTree(original, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, visitor);
        return visitor.fits() ? Optional.of(new DataItem(name, original, entries)) : Optional.empty();
    }

    Size size() {
        return new Size(entries.values().stream().mapToLong(Stamp::sizeBytes).sum(), entries.size());
    }

    long modifiedMicros() {
        return entries.values().stream().mapToLong(Stamp::modifiedMicros).max().orElse(0);
    }

    /** A file system that can clone files needs neither time nor space for this. */
    void copyInto(Path top) throws IOException {
        Path target = top.resolve(name);
        Files.createDirectories(target.resolveSibling(""));
        for (Map.Entry<String, Stamp> entry : entries.entrySet()) {
            Path from = original.resolve(entry.getKey());
            if (entry.getValue().isFolder) Files.createDirectories(target.resolve(entry.getKey()));
            else if (Files.isReadable(from)) Files.copy(from, target.resolve(entry.getKey()), COPY_ATTRIBUTES);
        }
    }
}
