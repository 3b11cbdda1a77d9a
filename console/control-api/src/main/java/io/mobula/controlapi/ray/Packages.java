package io.mobula.controlapi.ray;

import io.mobula.api.error.ObjectLostException;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.Transaction;
import io.mobula.controlapi.cluster.ScratchFolder;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.run.log.Value;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordJournal;
import io.mobula.submit.WorkingDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/**
 * Keeps uploaded working directories in the cluster, so that a submission finds its upload on any control node. Each is
 * the stream {@code ray/packages/NAME}, with a saved value for each part of its zip file. When they take too much space,
 * those that were not asked for the longest are deleted; the client then uploads them again.
 *
 * <p>Thread safety: any thread.
 */
final class Packages {
    private static final String STREAMS = "ray/packages/";
    private static final int MOST_PACKAGES = 1_000;
    private static final int MOST_UPLOADS = 4;

    /** Each upload and each submission holds one part in the heap. */
    static final int PART_BYTES = 4 << 20;

    private final Supplier<RunStorage> storage;
    private final long mostBytes;
    private static final Semaphore UPLOADS = new Semaphore(MOST_UPLOADS, true);

    Packages(Supplier<RunStorage> storage, long mostBytes) {
        this.storage = storage;
        this.mostBytes = mostBytes;
    }

    /** Whether the package exists. If so, it becomes the last one to be deleted. */
    boolean renew(String name) {
        RecordJournal journal = RecordJournal.of(storage.get());
        return journal.transact(change -> {
            Header<Void> found = journal.header(STREAMS + name, Void.class);
            if (found.exists()) found.expect(change).setHeader(found.stream(), new byte[0]);
            return found.exists();
        });
    }

    void put(String name, InputStream zip) throws IOException, InterruptedException {
        UPLOADS.acquire();
        try (var folder = ScratchFolder.create()) {
            Path file = folder.path().resolve("upload.zip");
            Files.copy(zip, file);
            check(name, file);
            save(name, file);
            deleteOldest();
        } finally {
            UPLOADS.release();
        }
    }

    private static void check(String name, Path file) {
        try {
            WorkingDirectory.check(file);
        } catch (IOException refused) {
            throw ApiException.badRequest(
                    "%s cannot be a working directory: %s. Pass a folder as working_dir, and leave out large files with excludes."
                            .formatted(name, refused.getMessage()));
        }
    }

    /** Keeps an earlier upload of this name, because the name is a hash of the content. */
    private void save(String name, Path file) throws IOException {
        RunStorage values = storage.get();
        Transaction change = Header.absent(STREAMS + name).expect(new Transaction());
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] bytes = in.readNBytes(PART_BYTES); bytes.length > 0; bytes = in.readNBytes(PART_BYTES)) {
                var part = new Value(values.save(bytes, "the working directory " + name), false);
                RecordJournal.append(change, STREAMS + name, part)
                        .keep(STREAMS + name, part.saved().files());
            }
        }
        RecordJournal.of(values).commit(change);
    }

    private void deleteOldest() {
        RecordJournal journal = RecordJournal.of(storage.get());
        var newestFirst = new ArrayList<>(journal.listAll(STREAMS));
        newestFirst.sort(Comparator.comparingLong(Journal.Stream::version).reversed());
        var change = new Transaction();
        long bytes = 0;
        for (int i = 0; i < newestFirst.size(); i++) {
            bytes += newestFirst.get(i).sizeBytes();
            if (i >= MOST_PACKAGES || (i > 0 && bytes > mostBytes))
                change.delete(newestFirst.get(i).name());
        }
        if (!change.parts().isEmpty()) journal.commit(change);
    }

    /** Writes the package to a file in this folder. Empty if the cluster does not have it, or has lost a part of it. */
    Optional<Path> copyTo(Path folder, String name) {
        RunStorage values = storage.get();
        RecordJournal journal = RecordJournal.of(values);
        Optional<Journal.Stream> found = journal.find(STREAMS + name);
        if (found.isEmpty()) return Optional.empty();
        List<Value> parts = journal.records(STREAMS + name, 0, Value.class);
        if (parts.size() != found.get().records()) return Optional.empty(); // deleted meanwhile
        Path file = folder.resolve("working-directory.zip");
        try (OutputStream out = Files.newOutputStream(file)) {
            for (Value part : parts)
                out.write((byte[]) values.load(part.saved(), ClassLoader.getPlatformClassLoader()));
            return Optional.of(file);
        } catch (ObjectLostException lost) {
            journal.commit(new Transaction().delete(STREAMS + name)); // so that the client uploads it again
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
