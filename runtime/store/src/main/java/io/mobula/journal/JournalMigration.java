package io.mobula.journal;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.Migration;
import io.mobula.system.FileTrees;
import io.mobula.system.LazyLogger;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * Rewrites the old segments of a folder before anybody reads its records (JRN-16).
 *
 * <p>It reclaims them as any other segment, and the store passes each copied item through the {@link Migration}. So
 * streams keep their versions, and a killed migration continues at the next start. The format in the header of the
 * oldest segment is the mark that it is done.
 *
 * <p>It has a store of its own, because an index does not notice that a copied record has another size.
 */
final class JournalMigration {
    private static final String COPY_SUFFIX = ".before-migration";
    private static final Logger LOG = LazyLogger.of(JournalMigration.class);

    private JournalMigration() {}

    /** Needs no lock. It may also be true for a folder whose migration another process has just finished. */
    static boolean isNeeded(Path folder) throws IOException {
        List<Integer> numbers = Segment.numbersIn(folder);
        if (numbers.isEmpty()) return false;
        try (Segment oldest = Segment.open(folder, numbers.getFirst())) {
            var _ = oldest.readHeader();
            return oldest.isOld();
        } catch (FileNotFoundException justReclaimed) {
            return true;
        }
    }

    /** Migrates the journal of embedded programs, and leaves a copy beside it. The caller has the {@link WriterLock}. */
    static void ofFolder(Path folder, SpaceRule rule) throws IOException {
        try (var store = SegmentStore.open(folder, rule.segmentBytes(), SegmentStore.Forcing.EVERY_FRAME)) {
            store.recover();
            if (store.active().isOld()) keepCopy(folder, store);
            while (store.oldest().isOld()) step(store, rule);
        }
    }

    /** Migrates the working folder of a replica, which needs no copy: its snapshot stays as it is. */
    static void ofWorkingFolder(Path folder, SpaceRule rule) throws IOException {
        try (var store = SegmentStore.open(folder, rule.segmentBytes(), SegmentStore.Forcing.SEALED_SEGMENTS)) {
            store.recover();
            while (store.oldest().isOld()) step(store, rule);
        }
    }

    static void step(SegmentStore store, SpaceRule rule) throws IOException {
        if (store.active().isOld()) store.seal();
        else store.reclaim(rule.stepBytes(0));
    }

    static Item migrate(String stream, Item item) {
        return switch (item) {
            case Item.Header(byte[] bytes) -> new Item.Header(Migration.get().headerOf(stream, bytes));
            case Item.RecordAt(int index, byte[] bytes) ->
                new Item.RecordAt(index, Migration.get().recordOf(stream, index, bytes));
            case Item.KeptFile _, Item.Deletion _ -> item;
        };
    }

    static Path copyOf(Path folder) {
        return folder.resolveSibling(folder.getFileName() + COPY_SUFFIX);
    }

    /** Nothing is changed yet, so this copy may replace that of an earlier attempt. */
    static void keepCopy(Path folder, SegmentStore store) throws IOException {
        Path copy = copyOf(folder);
        Path draft = copy.resolveSibling(copy.getFileName() + ".new");
        FileTrees.delete(draft);
        List<Integer> numbers = IntStream.rangeClosed(
                        store.firstSegment(), store.active().number())
                .boxed()
                .toList();
        Segment.copy(folder, Files.createDirectory(draft), numbers);
        for (int number : numbers) AtomicFile.force(Segment.path(draft, number));
        AtomicFile.force(draft.resolve(HeadFile.NAME));
        AtomicFile.force(draft);
        FileTrees.delete(copy);
        AtomicFile.moveDurably(draft, copy);
        LOG.info("Migrating the journal of runs in {}. Its copy {} stays until you delete it.", folder, copy);
    }
}
