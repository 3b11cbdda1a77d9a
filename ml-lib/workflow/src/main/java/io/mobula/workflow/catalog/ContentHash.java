package io.mobula.workflow.catalog;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.RecordWriter;
import io.mobula.workflow.spi.Glob;
import io.mobula.workflow.spi.RemoteStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Hashes the names and the contents of the files at a location. In S3, a file's ETag and size stand for its contents. */
public final class ContentHash {
    private ContentHash() {}

    /** Empty if there is no such file or folder, or if no file matches the wildcards. */
    public static Optional<String> of(String path, RunStorage storage) throws IOException {
        Map<String, String> files = CatalogPaths.isUrl(path) ? remote(path) : local(path, storage);
        if (files.isEmpty() && (CatalogPaths.isUrl(path) || !Files.isDirectory(Path.of(path)))) return Optional.empty();
        return Optional.of(StoredVersion.digest(new RecordWriter().map(files, RecordWriter::text)));
    }

    private static Map<String, String> local(String path, RunStorage storage) throws IOException {
        if (Files.isRegularFile(Path.of(path))) return Map.of("", storage.hashFile(Path.of(path)));
        Optional<Glob> glob = glob(path).filter(_ -> !Files.isDirectory(Path.of(path)));
        Path folder = Path.of(glob.map(Glob::folder).orElse(path));
        var files = new TreeMap<String, String>();
        if (!Files.isDirectory(folder)) return files;
        try (Stream<Path> all =
                Files.walk(folder, glob.map(Glob::depth).orElse(Integer.MAX_VALUE), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : (Iterable<Path>) all::iterator) {
                String name = folder.relativize(file)
                        .toString()
                        .replace(file.getFileSystem().getSeparator(), "/");
                if (matches(glob, name) && Files.isRegularFile(file)) files.put(name, storage.hashFile(file));
            }
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
        return files;
    }

    private static Map<String, String> remote(String url) throws IOException {
        Optional<Glob> glob = glob(url);
        String folder = glob.map(Glob::folder).orElse(url + "/");
        var files = new TreeMap<String, String>();
        for (RemoteStorage.Entry file : RemoteStorage.of(url).list(glob.isPresent() ? folder : url)) {
            String contents = file.version() + " " + file.sizeBytes();
            if (file.url().equals(url)) return Map.of("", contents);
            if (!file.url().startsWith(folder)) continue;
            String name = file.url().substring(folder.length());
            if (matches(glob, name)) files.put(name, contents);
        }
        return files;
    }

    private static Optional<Glob> glob(String path) {
        return CatalogPaths.hasWildcard(path) ? Optional.of(Glob.of(path)) : Optional.empty();
    }

    private static boolean matches(Optional<Glob> glob, String name) {
        return glob.map(pattern -> pattern.matches(name)).orElse(true);
    }
}
