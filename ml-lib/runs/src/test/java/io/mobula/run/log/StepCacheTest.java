package io.mobula.run.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.api.spi.Transaction;
import io.mobula.run.record.RecordJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StepCacheTest {
    private static final long MADE_MILLIS = Duration.ofDays(100_000).toMillis();
    private static final Duration AGE = Duration.ofHours(1);
    private static final long END_MILLIS = MADE_MILLIS + AGE.toMillis();
    private static final StoredFingerprint FACTS = StoredFingerprint.EMPTY.withDigest("its code", "1");

    private Mobula mobula;
    private RunStorage storage;
    private RecordJournal journal;
    private StepCache cache;

    @BeforeAll
    void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        storage = RunStorage.of(mobula);
        journal = RecordJournal.of(storage);
        cache = new StepCache(storage);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    private Optional<StepCache.Entry> put(String key, SavedValue result) {
        var entry = new StepCache.Entry(new Value(result, false), List.of());
        cache.put(key, entry, AGE, MADE_MILLIS, Optional.of(new StepCache.Origin(key, FACTS)));
        // The cache does not wait for its write, which is done when a later one is.
        journal.commit(new Transaction().setHeader("later", new byte[] {1}));
        return Optional.of(entry);
    }

    @Test
    void aResultIsReusedUpToTheAgeThatTheStepAllows() {
        Optional<StepCache.Entry> entry = put("aging", storage.save(7, "a result"));
        assertEquals(entry, cache.find("aging", AGE, END_MILLIS, _ -> {}));
        assertEquals(Optional.empty(), cache.find("aging", AGE, END_MILLIS + 1, _ -> {}));
        assertEquals(Optional.empty(), cache.find("aging", AGE.minusMillis(1), END_MILLIS, _ -> {}));
    }

    @Test
    void aCleanupDeletesAResultOnlyAfterItsAge() {
        Optional<StepCache.Entry> entry = put("cleaned", storage.save(7, "a result"));
        StepCache.deleteExpired(journal, END_MILLIS);
        assertEquals(entry, cache.find("cleaned", AGE, MADE_MILLIS, _ -> {}));
        StepCache.deleteExpired(journal, END_MILLIS + 1);
        assertEquals(Optional.empty(), cache.find("cleaned", AGE, MADE_MILLIS, _ -> {}));
    }

    @Test
    void theFingerprintOfAStepOutlivesItsResultForALimitedTime() {
        var _ = put("explained", storage.save(7, "a result"));
        var reasons = new ArrayList<String>();
        assertEquals(Optional.empty(), cache.find("explained", AGE, END_MILLIS + 1, reasons::add));
        assertEquals(List.of("its result has expired"), reasons);
        long lastMillis = END_MILLIS + StepCache.FINGERPRINT_GRACE.toMillis();
        StepCache.deleteExpired(journal, lastMillis);
        assertEquals(Optional.of(FACTS), cache.lastFingerprint("explained"));
        StepCache.deleteExpired(journal, lastMillis + 1);
        assertEquals(Optional.empty(), cache.lastFingerprint("explained"));
    }

    @Test
    void aLargeResultIsReusedOnlyIfItsFilesExist() {
        SavedValue large = storage.save(new byte[100_000], "a result");
        assertEquals(put("large", large), cache.find("large", AGE, MADE_MILLIS, _ -> {}));

        var _ = put("large", new SavedValue(large.bytes(), List.of(new SavedValue.File("0".repeat(64), 100_000))));
        assertEquals(Optional.empty(), cache.find("large", AGE, MADE_MILLIS, _ -> {}));
    }
}
