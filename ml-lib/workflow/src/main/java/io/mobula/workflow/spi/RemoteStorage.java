package io.mobula.workflow.spi;

import io.mobula.api.spi.AtomicFile;
import io.mobula.files.FileEntry;
import io.mobula.files.FileSystem;
import io.mobula.files.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Only for the jars {@code mobula-s3} and {@code mobula-data} of release {@code f9ca2fbd}, which implement and call it.
 * Registered workflows keep those jars when their nodes are upgraded (ADR 60). New code uses {@link FileSystem}.
 */
public interface RemoteStorage extends StorageModule, FileSystem {
    record Entry(String url, long sizeBytes, String version) implements Serializable {}

    static boolean isUrl(String location) {
        return Location.of(location).isUrl();
    }

    static RemoteStorage of(String url) {
        if (StorageModule.of(Location.of(url)) instanceof RemoteStorage released) return released;
        throw new IllegalArgumentException("mobula-data is older than mobula-s3. Give both the same version");
    }

    List<Entry> list(String prefix) throws IOException;

    Map<String, Instant> writeTimes(String prefix) throws IOException;

    Optional<InputStream> open(Entry file, long offset) throws IOException;

    void put(String url, Path contents) throws IOException;

    void copy(String url, String targetUrl) throws IOException;

    void delete(String url) throws IOException;

    @Override
    default FileSystem files() {
        return this;
    }

    @Override
    default Optional<FileEntry> find(Location file) throws IOException {
        return list(file, 1, _ -> false).stream().findFirst();
    }

    @Override
    default List<FileEntry> list(Location location, int depth, Predicate<String> paths) throws IOException {
        List<Entry> files = list(location.toString());
        Map<String, Instant> times = writeTimes(location.toString());
        return files.stream()
                .filter(file -> times.containsKey(file.url()) && location.lists(Location.of(file.url()), depth, paths))
                .sorted(Comparator.comparing(Entry::url))
                .map(file -> new FileEntry(
                        Location.of(file.url()),
                        file.sizeBytes(),
                        Objects.requireNonNull(times.get(file.url())),
                        file.version()))
                .toList();
    }

    @Override
    default Optional<InputStream> open(Location file) throws IOException {
        Optional<FileEntry> found = find(file);
        return found.isPresent() ? open(found.get(), 0) : Optional.empty();
    }

    @Override
    default Optional<InputStream> open(FileEntry file, long offset) throws IOException {
        return open(new Entry(file.location().toString(), file.sizeBytes(), file.version()), offset);
    }

    @Override
    default void write(Location file, AtomicFile.Content content) throws IOException {
        Path draft = Files.createTempFile("mobula-upload-", ".tmp");
        try {
            try (OutputStream out = Files.newOutputStream(draft)) {
                content.writeTo(out);
            }
            put(file.toString(), draft);
        } finally {
            Files.delete(draft);
        }
    }

    @Override
    default void delete(Location file) throws IOException {
        delete(file.toString());
    }
}
