package io.mobula.launch;

import io.mobula.api.spi.FileStamp;
import io.mobula.code.ClassPathScan;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The files from which a JVM reads a program: its jars, those that their manifests name, and the files in its folders. */
final class PathFiles {
    /** A folder with more files is probably a project with its data. Listing them would take longer than the cache saves. */
    static final int MOST_LOOSE = 5_000;

    private final Set<Path> jars = new LinkedHashSet<>();
    private final Map<Path, String> loose = new LinkedHashMap<>();

    /** @throws IOException also if the folders have more than {@link #MOST_LOOSE} files */
    PathFiles(List<Path> entries) throws IOException {
        for (Path entry : entries) add(entry);
    }

    Collection<Path> jars() {
        return jars;
    }

    /** The files in folders, each with its name as a resource. */
    Map<Path, String> loose() {
        return loose;
    }

    /** A text that changes with each of these files and libraries. Empty if that is not certain, as just after a change. */
    Optional<String> stamp(List<Path> libraries) throws IOException {
        var all = new ArrayList<>(jars);
        all.addAll(loose.keySet());
        var text = new StringBuilder();
        for (Path library : libraries) { // as the JVM checks them for its cache, which is quicker than a FileStamp
            File jar = library.toFile();
            text.append(jar)
                    .append('\n')
                    .append(jar.length())
                    .append(' ')
                    .append(jar.lastModified())
                    .append('\n');
        }
        for (Path file : all) {
            Optional<String> stamp = FileStamp.of(file);
            if (stamp.isEmpty()) return Optional.empty();
            text.append(file).append('\n').append(stamp.get()).append('\n');
        }
        return Optional.of(text.toString());
    }

    private void add(Path entry) throws IOException {
        if (Files.isDirectory(entry)) addFolder(entry.toRealPath());
        else if (Files.isRegularFile(entry) && jars.add(entry.toRealPath()))
            for (Path named : ClassPathScan.namedInManifest(entry.toRealPath())) add(named);
    }

    /** Leaves out hidden folders, such as {@code .git}, and unreadable ones. No library has such resources. */
    private void addFolder(Path root) throws IOException {
        var links = EnumSet.of(FileVisitOption.FOLLOW_LINKS);
        Files.walkFileTree(root, links, Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                return !folder.equals(root) && Files.isHidden(folder)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (loose.size() == MOST_LOOSE) throw new IOException(root + " has too many files to compare");
                if (attributes.isRegularFile())
                    loose.putIfAbsent(file, root.relativize(file).toString());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException unreadable) {
                return FileVisitResult.CONTINUE;
            }
        });
    }
}
