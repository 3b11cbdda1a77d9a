package io.mobula.workflow.folder;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.asset.StoredFileState;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.Value;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.ArtifactStore.StoredKey;
import io.mobula.workflow.Prune;
import io.mobula.workflow.folder.PruneRules.Decision;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PruneRulesTest {
    private static final Instant LIMIT = Instant.ofEpochMilli(1_000);
    private static final Instant OLD = LIMIT.minusMillis(1);
    private static final PruneRules RULES = new PruneRules(LIMIT);

    private static String hash(int digit) {
        return Integer.toString(digit).repeat(64);
    }

    private static String keyOf(String hash) {
        return "blobs/" + hash.substring(0, 2) + "/" + hash;
    }

    private static StoredKey blob(int digit, Instant written) {
        return new StoredKey(keyOf(hash(digit)), digit, written);
    }

    private static NamedHashes namedIn(byte[] record) {
        var needed = new NamedHashes();
        needed.addAll(record);
        return needed;
    }

    private static Optional<SharedCache.Entry> entry(long madeMillis, long ageMillis) {
        var result = new StepCache.Entry(Value.NOTHING, List.of());
        return Optional.of(new SharedCache.Entry("key", madeMillis, ageMillis, result, List.of()));
    }

    @Test
    void onlyABlobThatIsOldAndUnnamedGoes() {
        StoredKey named = blob(1, OLD);
        StoredKey unnamed = blob(2, OLD);
        StoredKey atTheLimit = blob(3, LIMIT);
        assertEquals(
                new Decision(List.of(named, atTheLimit), List.of(unnamed)),
                RULES.decide(List.of(named, unnamed, atTheLimit), namedIn(hash(1).getBytes(UTF_8))));
    }

    @Test
    void digitsBesideAHashDoNotHideItAndAPartOfOneNamesNothing() {
        byte[] record = ("ab" + hash(1) + "cd " + hash(2).substring(1)).getBytes(UTF_8);
        assertEquals(
                new Decision(List.of(blob(1, OLD)), List.of(blob(2, OLD))),
                RULES.decide(List.of(blob(1, OLD), blob(2, OLD)), namedIn(record)));
    }

    @Test
    void aVersionInEitherFormatKeepsItsSnapshotItsInputAndItsLedger() {
        VersionReport report = VersionReport.EMPTY
                .withVersion(hash(1))
                .withFileState(new StoredFileState("raw", hash(2), hash(3), "", "*"));
        byte[] today = RecordCodec.bytes(new StoredVersion(
                "a", report, 0, Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Map.of()));
        List<StoredKey> all = List.of(blob(1, OLD), blob(2, OLD), blob(3, OLD), blob(4, OLD));

        assertEquals(new Decision(all.subList(0, 3), all.subList(3, 4)), RULES.decide(all, namedIn(today)));
    }

    @Test
    void bothTheHeadersAndTheRecordsOfAJournalKeepWhatTheyName(@TempDir Path folder) {
        var needed = new NamedHashes();
        try (var files = FolderJournal.open(folder)) {
            RecordJournal journal = RecordJournal.ofPrivate(files);
            journal.commit(new Transaction()
                    .setHeader("header", hash(1).getBytes(UTF_8))
                    .append("record", hash(2).getBytes(UTF_8)));
            needed.addAll(journal);
        }
        List<StoredKey> all = List.of(blob(1, OLD), blob(2, OLD), blob(3, OLD));
        assertEquals(new Decision(all.subList(0, 2), all.subList(2, 3)), RULES.decide(all, needed));
    }

    @Test
    void keysThatOthersHaveWrittenAreLeftAlone() {
        List<StoredKey> listed = List.of(
                new StoredKey("blobs/11/notes.txt", 1, OLD),
                new StoredKey("blobs/22/" + hash(1), 1, OLD),
                new StoredKey(keyOf("A".repeat(64)), 1, OLD),
                new StoredKey(keyOf(hash(1)) + ".bak", 1, OLD),
                blob(1, OLD));
        assertEquals(List.of(blob(1, OLD)), PruneRules.own(listed, PruneRulesTest::keyOf));
    }

    @Test
    void aCachedResultGoesOnlyIfItWasWrittenAndHasExpiredBeforeTheLimit() {
        assertTrue(RULES.hasExpired(blob(1, OLD), entry(900, 99)));
        assertFalse(RULES.hasExpired(blob(1, OLD), entry(900, 100)));
        assertFalse(RULES.hasExpired(blob(1, LIMIT), entry(900, 99)));
    }

    @Test
    void aCachedResultThatCannotBeReadStays() {
        assertFalse(RULES.hasExpired(blob(1, OLD), Optional.empty()));
    }

    @Test
    void cachedResultsCountAsFilesAndAllSizesAddUp() {
        var deleted = new PruneRules.Deleted(
                List.of(blob(1, OLD)), List.of(blob(2, OLD)), List.of(blob(4, OLD), blob(8, OLD)));
        assertEquals(new Prune.Result(1, 3, 15, 7), deleted.toResult(7));
    }
}
