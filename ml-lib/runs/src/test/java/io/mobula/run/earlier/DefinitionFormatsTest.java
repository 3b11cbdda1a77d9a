package io.mobula.run.earlier;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.StoredWorkflow;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.Producer;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Claim;
import io.mobula.run.log.CleanupClock;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.DeciderStarts;
import io.mobula.run.log.HostEntry;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.PoolShares;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Retention;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.StoredCause;
import io.mobula.run.log.StoredFingerprint;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The bytes are those of the releases up to {@code f9ca2fbd}, so they never change. */
class DefinitionFormatsTest {
    private static final Value VALUE =
            new Value(new SavedValue(new byte[] {7}, List.of(new SavedValue.File("f", 300))), true);
    private static final StepCache.Entry RESULT = new StepCache.Entry(
            VALUE, List.of(new ArtifactUse("n", "h", 2, "l", new ArtifactUse.Origin("r", "s"), VALUE)));
    private static final String VALUE_BYTES = "0107 01 0166 ac02 01";
    private static final String RESULT_BYTES = VALUE_BYTES + "01 016e 0168 02 016c 0172 0173" + VALUE_BYTES;
    private static final List<Registration.AssetCode> CODE = List.of(
            new Registration.AssetCode(CodeKey.ofPlace("s", "a"), "p"),
            new Registration.AssetCode(CodeKey.ofCode("s", "a"), "c"));
    private static final String CODE_BYTES = "02 0473090961 0170 03730961 0163";
    private static final Claim OF_FILE = new Claim("s", Optional.of("f"));

    @Test
    void registrationsKeepTheirBytes() {
        var metadata = new Metadata(Optional.of("d"), new TreeMap<>(Map.of("k", "v")), List.of("o"));
        var version = new Registration.Version(2, 3, "h", metadata, Optional.of("g"));
        assertReads(
                "01 0177 0170 ac02 0174 0165" + CODE_BYTES + "03555443 02 03 0168 010164 01016b0176 01016f 010167",
                new Registration("w", "p", 300, "t", "e", CODE, ZoneId.of("UTC"), Optional.of(version)));
        var plain = new Registration.Version(1, 0, "", Metadata.NONE, Optional.empty());
        assertReads(
                "01 0177 0170 ac02 0174 00 00 015a 01 00 00 000000 00",
                new Registration("w", "p", 300, "t", "", List.of(), ZoneOffset.UTC, Optional.of(plain)));
    }

    @Test
    void registrationsWithoutVersionsKeepTheirBytes() {
        String first = "01 0177 0170 ac02 0174 0165";
        assertReads(first, withoutVersion(List.of(), ZoneOffset.UTC));
        assertReads(first + CODE_BYTES, withoutVersion(CODE, ZoneOffset.UTC));
        assertReads(first + "00 03555443", withoutVersion(List.of(), ZoneId.of("UTC")));
    }

    private static Registration withoutVersion(List<Registration.AssetCode> assetCode, ZoneId zone) {
        return new Registration("w", "p", 300, "t", "e", assetCode, zone, Optional.empty());
    }

    @Test
    void theSourcesOfAVersionKeepTheirBytes() {
        var recipe = new AssetRecipe(
                "a",
                "s",
                Optional.of(new PartitionSet.Added("x")),
                Map.of("i", new InputMapping(InputMapping.Kind.LAST, 3)));
        assertReads(
                "01" + VALUE_BYTES + "01 0161 0173 01030178 0101690203",
                new StoredWorkflow.Sources(VALUE, List.of(recipe), ProjectDigests.NONE));
        assertReads("01 000000 00", new StoredWorkflow.Sources(Value.NOTHING, List.of(), ProjectDigests.NONE));
    }

    @Test
    void aFingerprintWasLinesWithTabs() {
        assertReads(
                "0966696c6520c3a409636f646509233166 0a 61096b696e64096772617068097461736b 0a 61097768656e09677261706809",
                new StoredFingerprint(List.of(
                        new StoredFingerprint.Fact("", "file ä", true, "#1f"),
                        new StoredFingerprint.Fact("a", "kind", false, "task"),
                        new StoredFingerprint.Fact("a", "when", false, ""))));
        assertReads("", new StoredFingerprint(List.of()));
    }

    @Test
    void thePoolsOfAClaimWereWords() {
        assertReads("01 0173 00 00", new Claim("s", Optional.empty()));
        assertReads(
                "01 0173 010166 02 0161 146120737461727420657665727920316d302e3573"
                        + "0468617368 123420736c6f747320616e64203120736c6f74",
                OF_FILE.withPools(List.of(
                        new Claim.Pool("a", new PoolShares.Size(Integer.MAX_VALUE, Duration.ofMillis(60_500))),
                        new Claim.Pool("hash", new PoolShares.Size(4, Duration.ZERO)),
                        new Claim.Pool("hash", new PoolShares.Size(1, Duration.ZERO)))));
    }

    @Test
    void theStateOfADeploymentWasInTheSameMap() {
        assertReads(
                "01 0173 010166 02 0468617368 023166 0776657273696f6e 023132",
                OF_FILE.withDeployed(new Claim.Deployed("1f", Optional.of(12L))));
        assertReads(
                "01 0173 010166 01 0468617368 023166",
                OF_FILE.withDeployed(new Claim.Deployed("1f", Optional.empty())));
    }

    @Test
    void theSharesOfPoolsKeepTheirBytes() {
        PoolShares shares = PoolShares.UNUSED
                .enqueued("a", -1)
                .enqueued("b", 0)
                .enqueued("c", 1)
                .withSlots("a", 2)
                .withSize(new PoolShares.Size(Integer.MAX_VALUE, Duration.ofNanos(1_500_000_001)));
        String first = "01 03016101620163 01016102";
        assertReads(first + "02 0161ffffffffffffffffff01 016301 01 ffffffff07 01 81cab5ee01", shares);
        assertReads(first, new PoolShares(shares.queue(), shares.slots(), Map.of(), Optional.empty(), Map.of()));
        assertReads("01 010161 00 00 00", PoolShares.UNUSED.enqueued("a", 0));
    }

    @Test
    void cachedResultsKeepTheirBytes() {
        assertReads("01 ac02" + RESULT_BYTES, new StepCache.Result(300, RESULT));
        assertReads("01 00 000000 00", new StepCache.Result(0, new StepCache.Entry(Value.NOTHING, List.of())));
        assertReads("01 ac02" + VALUE_BYTES, new StepCache.Result(300, new StepCache.Entry(VALUE, List.of())));
        assertReads("01 ac02", new StepCache.Expiry(300));
    }

    @Test
    void anEntryOfTheSharedCacheKeepsItsBytes() {
        var made = new StoredVersion(
                "a",
                VersionReport.of("v", Map.of("m", "n"), List.of()),
                5,
                Optional.empty(),
                Optional.of(new Producer("w", "r", "s", "c", 6, "k")),
                Map.of("i", "j"),
                Optional.empty(),
                Map.of());
        var entry = new SharedCache.Entry("k", 300, 4, RESULT, List.of(made));
        String record = "01 016b ac02 04" + RESULT_BYTES
                + "01 20 010161017601016d016e00050001017701720173016306016b010169016a0000";
        assertReads(record, entry);
        byte[] file = EarlierBytes.of(record + "06c7570bf6c08b79c9591257d1908a255a8c1780555532decbfbae2d8007bd45");
        assertEquals(Optional.of(entry), SharedCache.Entry.read(file));
        file[3]++;
        assertEquals(Optional.empty(), SharedCache.Entry.read(file));
    }

    @Test
    void settingsAndTheRecordsOfDecidersKeepTheirBytes() {
        assertReads("01 ffffffffffffffff7f ac02", new Retention(Duration.ofSeconds(Long.MAX_VALUE), 300));
        assertReads("01 02 ac02", new CleanupClock(2, 300));
        assertReads("01 02 ac02", new DeciderStarts(2, 300));
        assertReads("6e31", new HostEntry("n1"));
    }

    @Test
    void causesAndGatheredListsKeepTheirBytes() {
        assertReads(
                "01 0546494c4553 0173 0201660167 02 01610132 017a0131",
                new StoredCause("FILES", "s", List.of("f", "g"), Map.of("z", "1", "a", "2")));
        assertReads("01 044e4f4e45 00 00 00", StoredCause.NONE);
        assertReads("01 02" + VALUE_BYTES + "000000", new Values.Gathered(List.of(VALUE, Value.NOTHING)));
        assertReads("01 00", new Values.Gathered(List.of()));
    }
}
