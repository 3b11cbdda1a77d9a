package io.mobula.entries;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Owners replace each other at random moments, and earlier ones go on writing (KEY-1, KEY-2). */
class EntryLogSimTest {
    private static final int SEEDS = Boolean.getBoolean("tests.long") ? 50 : 3;

    private final MemoryValues values = new MemoryValues();
    private final List<Runnable> merges = new ArrayList<>();

    @Test
    void eachOwnerFindsExactlyTheCommitsOfThoseBefore(@TempDir Path folder) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            try (var journal = FolderJournal.open(folder.resolve("seed-" + seed))) {
                run(journal, new Random(seed), "seed " + seed);
            }
        }
    }

    private void run(FolderJournal journal, Random random, String seed) {
        var committed = new TreeMap<String, String>();
        var model = new TreeMap<String, String>();
        EntryLog owner = claim(journal);
        boolean hadFiles = false;
        for (int step = 0; step < 120; step++) {
            // Now and then, a commit is larger than a transaction may be.
            owner.apply(EntryStoreTest.change(model, random, random.nextInt(40) == 0 ? 300 : 8, 60_000));
            BooleanSupplier commit = owner.beginCommit();
            var atCommit = new TreeMap<>(model);
            owner.apply(EntryStoreTest.change(model, random, 2, 100));
            if (!merges.isEmpty() && random.nextBoolean()) merges.removeFirst().run();
            if (random.nextInt(8) > 0) {
                assertTrue(commit.getAsBoolean(), seed);
                committed = atCommit;
            } else {
                owner = claim(journal);
                assertFalse(commit.getAsBoolean(), seed);
                assertEquals(List.copyOf(committed.entrySet()), EntryStoreTest.entries(owner.store(), ""), seed);
                model = new TreeMap<>(committed);
            }
            if (random.nextInt(4) == 0) values.expireClaims();
            Set<SavedValue.File> kept = journal.keptFiles();
            values.deleteUnless(file -> kept.contains(new SavedValue.File(file.sha256(), file.sizeBytes())));
            hadFiles |= kept.size() > 1;
            long keptBytes = kept.stream().mapToLong(SavedValue.File::sizeBytes).sum();
            long logged = journal.find("entries").map(Journal.Stream::sizeBytes).orElse(0L) - keptBytes;
            assertTrue(logged <= EntryLog.MAX_LOGGED_BYTES, seed);
        }
        assertTrue(hadFiles, seed);
    }

    private EntryLog claim(Journal journal) {
        long token = journal.write(new Transaction().setHeader("owner", new byte[0]))
                .join()
                .orElseThrow();
        return new EntryLog(journal, "entries", new Transaction.Expect("owner", token), values, merges::add);
    }
}
