package io.mobula.folders;

import io.mobula.code.BlobFetcher;
import io.mobula.code.BlobSource;
import io.mobula.code.Manifest;
import io.mobula.folders.proto.FileEntry;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;

/** The fetched bytes of some files, before they get their places. Closing deletes those that are left. */
final class Drafts implements AutoCloseable {
    /** The most changes that are fetched or sent together. */
    static final int MAX_FILES = 256;

    static final String ENDING = ".part";

    private static final int MAX_PARALLEL_FETCHES = 8;

    private final Path folder;
    private final LongConsumer progress;
    private final Map<String, Path> byPath = new ConcurrentHashMap<>();
    private volatile String lastMiss = "";

    /** @param progress takes the number of new bytes, which is negative when bytes are given up */
    Drafts(Path folder, LongConsumer progress) {
        this.folder = folder;
        this.progress = progress;
    }

    static BlobFetcher from(BlobSource source) {
        return (blob, into) -> source.find(blob.sha256())
                .orElseThrow(() -> new NoSuchFileException(blob.name()))
                .copyTo(into);
    }

    /** Takes each file from the first of its sources that has the right bytes. Throws only if this disk fails. */
    void fetch(List<FileEntry> files, Function<FileEntry, List<BlobFetcher>> sources) throws IOException {
        if (files.isEmpty()) return;
        Files.createDirectories(folder);
        try {
            var _ = files.stream()
                    .gather(Gatherers.mapConcurrent(
                            MAX_PARALLEL_FETCHES,
                            file -> sources.apply(file).stream().anyMatch(source -> fetchFrom(source, file))))
                    .toList();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    private boolean fetchFrom(BlobFetcher source, FileEntry file) {
        Path draft = byPath.computeIfAbsent(file.getPath(), _ -> folder.resolve(UUID.randomUUID() + ENDING));
        try (var out = new CheckedOutput(Files.newOutputStream(draft))) {
            if (out.fill(source, file)) return true;
            progress.accept(-Files.size(draft));
            Files.delete(byPath.remove(file.getPath()));
            return false;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    Optional<Path> of(FileEntry file) {
        return Optional.ofNullable(byPath.get(file.getPath()));
    }

    /** Why the last source has not delivered. */
    String lastMiss() {
        return lastMiss;
    }

    @Override
    public void close() throws IOException {
        for (Path draft : byPath.values()) Files.deleteIfExists(draft);
    }

    /** Its own failures are unchecked, which tells them from those of the source. */
    private final class CheckedOutput extends FilterOutputStream {
        private final FileChecksum checksum = new FileChecksum();
        private long sizeBytes;

        CheckedOutput(OutputStream file) {
            super(file);
        }

        boolean fill(BlobFetcher source, FileEntry file) {
            try {
                if (file.getSizeBytes() > 0)
                    source.fetch(new Manifest.Entry(file.getPath(), file.getSha256(), file.getSizeBytes()), this);
                if (sizeBytes == file.getSizeBytes() && checksum.value() == file.getChecksum()) return true;
                lastMiss = "it has changed meanwhile";
            } catch (IOException missed) {
                lastMiss = String.valueOf(missed.getMessage());
            }
            return false;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            try {
                out.write(bytes, offset, length);
                checksum.update(bytes, offset, length);
                sizeBytes += length;
                progress.accept(length);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
