package io.mobula.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists, copies and deletes folders. No method follows a link. */
final class Folders {
    private Folders() {}

    /** The entries whose names match, sorted. A missing folder has none. */
    static List<Path> list(Path folder, String glob) throws IOException {
        if (!Files.isDirectory(folder)) return List.of();
        var entries = new ArrayList<Path>();
        try (var found = Files.newDirectoryStream(folder, glob)) {
            found.forEach(entries::add);
        }
        return entries.stream().sorted().toList();
    }

    /** The path itself and everything below it, each folder before its entries. */
    static List<Path> walk(Path top) throws IOException {
        if (!Files.exists(top, LinkOption.NOFOLLOW_LINKS)) return List.of();
        try (Stream<Path> paths = Files.walk(top)) {
            return paths.sorted().toList();
        }
    }

    /** Copies a file or a folder with its times and permissions. */
    static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES, LinkOption.NOFOLLOW_LINKS);
        if (Files.isDirectory(from, LinkOption.NOFOLLOW_LINKS))
            for (Path entry : list(from, "*")) copy(entry, to.resolve(entry.getFileName()));
    }

    static void delete(Path top) throws IOException {
        for (Path path : walk(top).reversed()) Files.deleteIfExists(path);
    }
}
