package io.mobula.run.asset;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.run.asset.Staleness.Kind;
import io.mobula.run.asset.Staleness.Reason;
import io.mobula.run.log.CodeKey;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.StoredPartition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StalenessTest {
    private static StoredVersion made(String asset, String version, Map<String, String> inputs) {
        return new StoredVersion(
                asset,
                VersionReport.EMPTY.withVersion(version),
                0,
                Optional.empty(),
                Optional.empty(),
                inputs,
                Optional.empty(),
                Map.of());
    }

    private static Map<String, List<Reason>> reasons(StoredVersion... current) {
        return reasons(List.of(current), Map.of(), 0);
    }

    private static Map<String, List<Reason>> reasons(
            List<StoredVersion> current, Map<CodeKey, String> code, long nowMillis) {
        Map<String, StoredVersion> byName =
                current.stream().collect(Collectors.toMap(StoredVersion::asset, made -> made));
        return Staleness.of(byName.keySet(), new Whole(byName, code, nowMillis));
    }

    /** Assets without partitions. */
    private record Whole(Map<String, StoredVersion> byName, Map<CodeKey, String> code, long nowMillis)
            implements Staleness.Records {
        @Override
        public Optional<StoredVersion> current(String address) {
            return Optional.ofNullable(byName.get(address));
        }

        @Override
        public List<String> mapped(String input, InputMapping mapping, Optional<StoredPartition> reader) {
            return List.of(input);
        }

        @Override
        public Optional<String> registeredCode(String workflow, CodeKey codeKey) {
            return Optional.ofNullable(code.get(codeKey));
        }
    }

    @Test
    void aChangedInputMakesEverythingAfterItStale() {
        assertEquals(
                Map.of(
                        "raw", List.of(),
                        "table", List.of(new Reason(Kind.INPUT_CHANGED, "raw")),
                        "model", List.of(new Reason(Kind.INPUT_STALE, "table"))),
                reasons(
                        made("model", "1", Map.of("table", "1")),
                        made("raw", "2", Map.of()),
                        made("table", "1", Map.of("raw", "1"))));
    }

    @Test
    void anAssetIsNotStaleBecauseOfItselfOrOfAnUnknownInput() {
        assertEquals(Map.of("log", List.of()), reasons(made("log", "2", Map.of("log", "1", "forgotten", "1"))));
    }

    @Test
    void aCycleIsFreshUntilOneOfItsVersionsDiffers() {
        StoredVersion a = made("a", "1", Map.of("b", "1"));
        assertEquals(Map.of("a", List.of(), "b", List.of()), reasons(a, made("b", "1", Map.of("a", "1"))));
        assertEquals(
                Map.of(
                        "a",
                        List.of(new Reason(Kind.INPUT_CHANGED, "b")),
                        "b",
                        List.of(new Reason(Kind.INPUT_STALE, "a"))),
                reasons(a, made("b", "2", Map.of("a", "1"))));
    }

    @Test
    void ageCodeAndBlockingChecksCountButWarningsDoNot() {
        VersionReport report = VersionReport.EMPTY
                .withVersion("1")
                .withCheck(new CheckResult("soft", false, false, ""))
                .withCheck(new CheckResult("hard", true, false, ""));
        var producer = new Producer("etl", "etl-1", "each[3]/load", "old", 0, "");
        var table = List.of(new StoredVersion(
                "table",
                report,
                100,
                Optional.of(Duration.ofMillis(50)),
                Optional.of(producer),
                Map.of(),
                Optional.empty(),
                Map.of()));
        var failed = new Reason(Kind.CHECK_FAILED, "hard");
        var key = CodeKey.ofCode("each/load", "table");
        assertEquals(List.of(failed), reasons(table, Map.of(key, "old"), 150).get("table"));
        assertEquals(
                List.of(failed, new Reason(Kind.CODE_CHANGED, "etl"), new Reason(Kind.TOO_OLD, "")),
                reasons(table, Map.of(key, "new"), 151).get("table"));
    }

    private static StoredVersion placed(Place own, Place ofInput) {
        VersionReport report =
                VersionReport.EMPTY.withVersion("1").withPlace("table", own).withPlace("raw", ofInput);
        var producer = new Producer("etl", "etl-1", "load", "code", 0, "");
        return new StoredVersion(
                "table",
                report,
                0,
                Optional.empty(),
                Optional.of(producer),
                Map.of("raw", ""),
                Optional.empty(),
                Map.of());
    }

    private static Map<String, List<Reason>> moved(String asset) {
        var details = new Reason(Kind.STEP_CHANGED, "the location or format of " + asset + " has changed");
        return Map.of("table", List.of(new Reason(Kind.CODE_CHANGED, "etl"), details));
    }

    @Test
    void changedCodeIsNamedOnlyIfNoOtherReasonSaysWhatDiffers() {
        var code = new Reason(Kind.CODE_CHANGED, "etl");
        assertEquals(
                List.of("its step has other code, settings, variables or locations in the registered workflow etl"),
                Staleness.describe(List.of(code), Optional.empty()));
        assertEquals(
                List.of("a: file a.py has changed"),
                Staleness.describe(
                        List.of(code, new Reason(Kind.STEP_CHANGED, "a: file a.py has changed")), Optional.empty()));
    }

    @Test
    void anotherPlaceOfTheAssetOrOfAnInputCountsAsChangedCode() {
        var own = new Place(Place.Kind.ENTRY, "/d/table.csv", "csv");
        var input = new Place(Place.Kind.ROOT, "/d", "");
        var table = List.of(placed(own, input));
        var ownKey = CodeKey.ofPlace("load", "table");
        var inputKey = CodeKey.ofPlace("load", "raw");
        assertEquals(Map.of("table", List.of()), reasons(table, Map.of(ownKey, own.code(), inputKey, input.code()), 0));
        assertEquals(Map.of("table", List.of()), reasons(table, Map.of(), 0));
        assertEquals(
                moved("table"), reasons(table, Map.of(ownKey, new Place(own.kind(), own.address(), "tsv").code()), 0));
        assertEquals(moved("raw"), reasons(table, Map.of(inputKey, new Place(input.kind(), "/prod", "").code()), 0));
    }

    @Test
    void otherWorkflowsMayHaveAnotherRootButNotAnotherEntry() {
        var entry = new Place(Place.Kind.ENTRY, "/dev/table.csv", "csv");
        var root = new Place(Place.Kind.ROOT, "/dev", "");
        var otherEntry = new Place(Place.Kind.ENTRY, "/prod/table.csv", "csv");
        var otherRoot = new Place(Place.Kind.ROOT, "/prod", "");
        assertEquals(Optional.empty(), entry.other(placed(entry, root), "etl"));
        assertEquals(Optional.of(root), otherRoot.other(placed(root, root), "etl"));
        assertEquals(Optional.empty(), otherRoot.other(placed(root, root), "report"));
        assertEquals(Optional.empty(), otherEntry.other(placed(root, root), "report"));
        assertEquals(Optional.of(entry), otherEntry.other(placed(entry, root), "report"));
    }

    @Test
    void theFirstVersionOfAnInputThatHadNoneIsAChange() {
        assertEquals(
                Map.of("table", List.of(new Reason(Kind.INPUT_CHANGED, "raw")), "raw", List.of()),
                reasons(made("table", "1", Map.of("raw", "")), made("raw", "1", Map.of())));
    }

    @Test
    void aRingOfTenThousandAssetsIsStaleAllAround() {
        int count = 10_000;
        Map<String, List<Reason>> reasons = reasons(IntStream.range(0, count)
                .mapToObj(i -> made("a" + i, i == 0 ? "2" : "1", Map.of("a" + (i + 1) % count, "1")))
                .toArray(StoredVersion[]::new));
        assertEquals(
                count, reasons.values().stream().filter(own -> own.size() == 1).count());
    }
}
