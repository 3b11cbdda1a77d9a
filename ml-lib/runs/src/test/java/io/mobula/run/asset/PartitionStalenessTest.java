package io.mobula.run.asset;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.journal.FolderJournal;
import io.mobula.run.asset.Staleness.Kind;
import io.mobula.run.asset.Staleness.Reason;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordJournal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of {@link Staleness} for partitions, with the facts that {@link AssetReader} finds in a journal. */
class PartitionStalenessTest {
    private static final Periods DAYS =
            new Periods(Periods.Unit.DAYS, LocalDate.of(2026, 3, 1), Optional.empty(), ZoneOffset.UTC);
    private static final InputMapping ALL = new InputMapping(InputMapping.Kind.ALL, 0);
    private static final List<Reason> RAW_CHANGED = List.of(new Reason(Kind.INPUT_CHANGED, "raw"));

    private FolderJournal folder;
    private RecordJournal journal;
    private long nowMillis = DAYS.midnight(LocalDate.of(2026, 3, 4));

    @BeforeEach
    void open(@TempDir Path path) throws IOException {
        folder = FolderJournal.open(path);
        journal = RecordJournal.ofPrivate(folder);
    }

    @AfterEach
    void close() throws IOException {
        folder.close();
    }

    private static Optional<StoredPartition> day(int ofMarch) {
        return DAYS.find(LocalDate.of(2026, 3, ofMarch).toString());
    }

    private static Optional<StoredPartition> named(String name) {
        return Optional.of(StoredPartition.named(name));
    }

    private AssetReader reader() {
        return new AssetReader(journal, nowMillis);
    }

    private void declare(String asset, PartitionSet set) {
        var change = new Transaction();
        PartitionStore.declare(change, asset, Optional.of(set));
        journal.commit(change);
    }

    private void record(String asset, Optional<StoredPartition> partition, String version) {
        new AssetStore(journal).addSource(asset, partition, VersionReport.EMPTY.withVersion(version), nowMillis);
    }

    /** Records a version that is made from the input as it is now. */
    private void make(String asset, Optional<StoredPartition> partition, String input, InputMapping mapping) {
        AssetReader reader = reader();
        String read = Staleness.version(reader.mapped(input, mapping, partition), partition, reader)
                .orElse("");
        var change = new Transaction();
        AssetStore.add(
                change,
                new StoredVersion(
                        asset,
                        VersionReport.EMPTY.withVersion("from " + read + "."),
                        nowMillis,
                        Optional.empty(),
                        Optional.empty(),
                        Map.of(input, read),
                        partition,
                        Map.of(input, mapping)));
        journal.commit(change);
    }

    private List<Reason> reasons(String asset, Optional<StoredPartition> partition) {
        String address = AssetAddress.of(asset, partition);
        return Staleness.of(List.of(address), reader()).get(address);
    }

    private void recordRawDays(int... days) {
        declare("raw", DAYS);
        for (int ofMarch : days) record("raw", day(ofMarch), "1");
    }

    @Test
    void aChangedDayMakesOnlyTheWindowsThatContainItStale() {
        recordRawDays(1, 2, 3);
        for (int i = 1; i <= 3; i++) make("sum", day(i), "raw", new InputMapping(InputMapping.Kind.LAST, 2));

        record("raw", day(1), "2");

        assertEquals(RAW_CHANGED, reasons("sum", day(1)));
        assertEquals(RAW_CHANGED, reasons("sum", day(2)));
        assertEquals(List.of(), reasons("sum", day(3)));
    }

    @Test
    void aMissingPartitionMakesItsReaderStaleUntilItHasBeenMadeAndRead() {
        recordRawDays(1, 2, 3);
        make("total", Optional.empty(), "raw", ALL);
        assertEquals(List.of(), reasons("total", Optional.empty()));

        nowMillis = DAYS.midnight(LocalDate.of(2026, 3, 5));
        assertEquals(List.of(new Reason(Kind.INPUT_STALE, "raw")), reasons("total", Optional.empty()));

        record("raw", day(4), "1");
        assertEquals(RAW_CHANGED, reasons("total", Optional.empty()));

        make("total", Optional.empty(), "raw", ALL);
        assertEquals(List.of(), reasons("total", Optional.empty()));
    }

    @Test
    void severalMissingPartitionsOfOneInputAreOneReason() {
        recordRawDays(2);
        make("total", Optional.empty(), "raw", ALL);
        assertEquals(List.of(new Reason(Kind.INPUT_STALE, "raw")), reasons("total", Optional.empty()));
    }

    @Test
    void aChangeTravelsForwardThroughAnAssetThatReadsItsOwnPreviousDay() {
        declare("stock", DAYS);
        for (int i = 1; i <= 3; i++) make("stock", day(i), "stock", new InputMapping(InputMapping.Kind.PREVIOUS, 1));
        assertEquals(List.of(), reasons("stock", day(3)));

        record("stock", day(1), "corrected");

        assertEquals(List.of(), reasons("stock", day(1)));
        assertEquals(List.of(new Reason(Kind.INPUT_CHANGED, "stock")), reasons("stock", day(2)));
        assertEquals(List.of(new Reason(Kind.INPUT_STALE, "stock")), reasons("stock", day(3)));
    }

    @Test
    void aDayThatWasRecordedBeforeItsEndIsStaleFromThatEndOn() {
        recordRawDays(4);
        nowMillis = DAYS.midnight(LocalDate.of(2026, 3, 5)) - 1;
        assertEquals(List.of(), reasons("raw", day(4)));

        nowMillis++;
        assertEquals(List.of(new Reason(Kind.TOO_OLD, Staleness.EARLY)), reasons("raw", day(4)));

        record("raw", day(4), "1");
        assertEquals(List.of(), reasons("raw", day(4)));
    }

    @Test
    void aNameDependsOnTheSameNameOfItsInputUnlessItReadsAll() {
        declare("raw", new PartitionSet.Names(List.of("eu", "us")));
        record("raw", named("eu"), "1");
        record("raw", named("us"), "1");
        make("own", named("eu"), "raw", InputMapping.MATCHING);
        make("share", named("eu"), "raw", ALL);

        record("raw", named("us"), "2");

        assertEquals(List.of(), reasons("own", named("eu")));
        assertEquals(RAW_CHANGED, reasons("share", named("eu")));
    }

    @Test
    void removingANameFromItsSetChangesTheInput() {
        var sets = new PartitionStore(journal);
        declare("raw", new PartitionSet.Added("shops"));
        sets.addNames("shops", List.of("a", "b"));
        record("raw", named("a"), "1");
        record("raw", named("b"), "1");
        make("total", Optional.empty(), "raw", ALL);

        sets.removeNames("shops", List.of("b"));

        assertEquals(RAW_CHANGED, reasons("total", Optional.empty()));
    }

    @Test
    void replacingTheOnlyNameOfASetIsAChangeEvenIfTheVersionsAreEqual() {
        var sets = new PartitionStore(journal);
        declare("raw", new PartitionSet.Added("shops"));
        sets.addNames("shops", List.of("a"));
        record("raw", named("a"), "1");
        make("total", Optional.empty(), "raw", ALL);

        sets.removeNames("shops", List.of("a"));
        sets.addNames("shops", List.of("b"));
        record("raw", named("b"), "1");

        assertEquals(RAW_CHANGED, reasons("total", Optional.empty()));
    }

    /** An earlier step of the same run passes that version on, and it must not look like a change. */
    @Test
    void aReaderOfItsOwnDaySeesTheVersionOfThatDay() {
        recordRawDays(2);
        List<String> read = reader().mapped("raw", InputMapping.MATCHING, day(2));
        assertEquals(Optional.of("1"), Staleness.version(read, day(2), reader()));
    }

    @Test
    void anInputByPathFollowsTheFileOfItsOwnPartitionIfThatHasAVersion() {
        record("raw", Optional.empty(), "1");
        record("raw", named("eu"), "1");
        make("table", named("eu"), "raw", InputMapping.BY_PATH);
        make("table", named("us"), "raw", InputMapping.BY_PATH);

        record("raw", Optional.empty(), "2");
        assertEquals(List.of(), reasons("table", named("eu")));
        assertEquals(RAW_CHANGED, reasons("table", named("us")));

        record("raw", named("eu"), "2");
        assertEquals(RAW_CHANGED, reasons("table", named("eu")));
    }

    @Test
    void swappingTheVersionsOfTwoPartitionsIsAChange() {
        recordRawDays(1);
        record("raw", day(2), "2");
        Optional<String> before = reader().version("raw");

        record("raw", day(1), "2");
        record("raw", day(2), "1");

        assertNotEquals(before, reader().version("raw"));
    }

    @Test
    void aLaterCheckCountsAlsoAmongSoManyPartitionsThatTheyAreListed() {
        List<String> names = IntStream.range(0, 70).mapToObj(i -> "n" + i).toList();
        declare("raw", new PartitionSet.Names(names));
        for (String name : names) record("raw", named(name), "1");
        make("total", Optional.empty(), "raw", ALL);
        var change = new Transaction();
        AssetStore.add(change, AssetAddress.of("raw", "n69"), "1", new CheckResult("rows", true, false, ""));
        journal.commit(change);

        Map<String, List<Reason>> reasons = Staleness.of(List.of("total"), reader());

        reasons.values().removeIf(List::isEmpty);
        assertEquals(
                Map.of(
                        "total", List.of(new Reason(Kind.INPUT_STALE, "raw")),
                        "raw\tn69", List.of(new Reason(Kind.CHECK_FAILED, "rows"))),
                reasons);
    }

    @Test
    void filesThatAReaderHasOnlyFoundAreStaleOnceAWorkflowProducesThem() {
        VersionReport found = new Located("/d/raw.csv", "csv", "{}", "c0ffee").addTo(VersionReport.EMPTY);
        new AssetStore(journal).addSource("raw", Optional.empty(), found, nowMillis);
        assertEquals(List.of(), reasons("raw", Optional.empty()));

        var change = new Transaction();
        RecipeStore.set(
                change,
                "etl",
                new RecipeStore.Recipes(
                        List.of(new AssetRecipe("raw", "load", Optional.empty(), Map.of())), ProjectDigests.NONE));
        journal.commit(change);
        assertEquals(List.of(new Reason(Kind.CODE_CHANGED, "etl")), reasons("raw", Optional.empty()));

        record("raw", Optional.empty(), "accepted by a user");
        assertEquals(List.of(), reasons("raw", Optional.empty()));
    }
}
