package io.mobula.entries;

import io.mobula.api.error.ObjectLostException;
import io.mobula.code.Blob;
import io.mobula.core.message.DurableValue;
import io.mobula.durable.DurableValues;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Saves layers as durable values, and sees to it that each exists until a log names it (MAP-3). Thread safety: any thread. */
final class LayerFiles {
    private static final String DRAFT_PREFIX = "mobula-state-";

    /** No merge that still runs leaves its draft unchanged for so long. */
    private static final Duration ABANDONED_AFTER = Duration.ofHours(12);

    private final DurableValues values;

    /** The files that this object has saved, and that no log names yet. Only a claim protects them, for a limited time. They are in the order in which they became layers. */
    private final List<DurableValue> unnamed = new CopyOnWriteArrayList<>();

    LayerFiles(DurableValues values) {
        this.values = values;
    }

    SortedFile open(DurableValue file) {
        return new SortedFile(file, values.load(file));
    }

    SortedFile save(Stream<Entry> sorted) {
        try {
            Path file = Files.createTempFile(DRAFT_PREFIX, ".tmp");
            try {
                SortedFile.write(sorted.iterator(), file);
                return open(values.save(new Blob.InFile(file, Files.size(file))));
            } finally {
                Files.delete(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "The state of an actor could not be written to " + System.getProperty("java.io.tmpdir")
                            + ". Free space there",
                    failure);
        }
    }

    /** Throws {@code ObjectStoreFullException} unless a file of this size can be saved now. */
    void requireRoom(int sizeBytes) {
        var unique = new byte[sizeBytes];
        ThreadLocalRandom.current().nextBytes(unique);
        values.unclaim(values.save(new Blob.InSegment(MemorySegment.ofArray(unique))));
    }

    /** Deletes the drafts that killed processes of this user have left. */
    static void deleteAbandonedDrafts() {
        long before = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
        File[] drafts = new File(System.getProperty("java.io.tmpdir"))
                .listFiles((_, name) -> name.startsWith(DRAFT_PREFIX) && name.endsWith(".tmp"));
        if (drafts != null)
            Stream.of(drafts).filter(one -> one.lastModified() < before).forEach(File::delete);
    }

    /** Call it in one step with making the saved file a layer. */
    void added(SortedFile file) {
        unnamed.add(file.value());
    }

    /** Call it before a log names the file. A merge may have saved it hours ago, if nothing has changed since. */
    void renew(SortedFile file) {
        if (!unnamed.contains(file.value())) return;
        try {
            values.claim(file.value());
        } catch (ObjectLostException deleted) {
            var _ = values.save(new Blob.InSegment(file.bytes()));
        }
    }

    /**
     * Ends the claims of files that a log now names, so that each is deleted as soon as it is replaced. It also ends those of
     * the files before them, which a merge has replaced, so that no later image has them.
     */
    void named(Collection<DurableValue> files) {
        List<DurableValue> due = List.copyOf(unnamed).reversed().stream()
                .dropWhile(file -> !files.contains(file))
                .toList();
        for (DurableValue file : due) if (unnamed.remove(file)) values.unclaim(file);
    }

    boolean areAllNamed(Collection<DurableValue> files) {
        return unnamed.isEmpty() || files.stream().noneMatch(unnamed::contains);
    }
}
