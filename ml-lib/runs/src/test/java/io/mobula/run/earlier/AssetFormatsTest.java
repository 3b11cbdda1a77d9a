package io.mobula.run.earlier;

import static io.mobula.run.earlier.EarlierBytes.assertReads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.spi.Transaction;
import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.CheckResult;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.ModelStore;
import io.mobula.run.asset.Pin;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.Producer;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.asset.StoredFileState;
import io.mobula.run.asset.StoredPreview;
import io.mobula.run.asset.StoredPreview.Column;
import io.mobula.run.asset.StoredPreview.Row;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.Metadata;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.StoredCause;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.RecordCodec;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** All bytes, texts and hashes here are those of release {@code f9ca2fbd}. */
class AssetFormatsTest {
    private static final CheckResult CHECK = new CheckResult("rows", true, false, "none");
    private static final StoredFileState FILE_STATE = new StoredFileState("in", "i1", "l1", "r1", "*\t.txt");
    private static final Place ENTRY = new Place(Place.Kind.ENTRY, "/d/my s.csv", "ab");
    private static final InputMapping LAST_THREE = new InputMapping(InputMapping.Kind.LAST, 3);
    private static final StoredPartition DAY =
            new StoredPartition("day", Optional.of(new StoredPartition.Span(-5, 900, "UTC")));
    private static final VersionReport ONE = VersionReport.EMPTY.withVersion("1");

    private static final VersionReport OF_BODY = new Located("/d/s.csv", "csv", "{}", "c0ffee")
            .addTo(VersionReport.EMPTY.withMetadata("rows", "52").withCheck(CHECK))
            .withPreview(new StoredPreview(
                    List.of(new Column("city", "TEXT"), new Column("n", "INT")),
                    2,
                    52,
                    List.of(new Row(List.of("Zürich", "7")), new Row(List.of("", "")))))
            .withFileState(FILE_STATE);

    private static StoredVersion source(VersionReport report) {
        return new StoredVersion(
                "a", report, 0, Optional.empty(), Optional.empty(), Map.of(), Optional.empty(), Map.of());
    }

    @Test
    void aVersionWithEveryFactTranslates() {
        var made = new StoredVersion(
                "sales",
                OF_BODY.withPlace("sales", ENTRY).withPlace("raw data", new Place(Place.Kind.ROOT, "/d", "")),
                1000,
                Optional.of(Duration.ofMillis(1500)),
                Optional.of(new Producer("etl", "etl-1", "load", "c1", 77, "k1")),
                Map.of("raw data", "v0"),
                Optional.of(DAY),
                Map.of("raw data", LAST_THREE));
        assertReads(
                "010573616c657310353830373464613562663464353033650c04726f7773023532086c6f636174696f6e082f64"
                        + "2f732e63737606666f726d61740363737609096c6f636174696f6e082f642f732e63737611096c6f636174696f"
                        + "6e2e72656164696e67066373760a7b7d12096c6f636174696f6e2e636f6e74656e747306633066666565080970"
                        + "72657669657721320935320a63697479096e0a5445585409494e540a5ac3bc7269636809370a090a0809636f6c"
                        + "756d6e730f6369747909544558540a6e09494e54060966696c657312696e096931096c31097231092a092e7478"
                        + "740c09706c6163652073616c657314454e545259206162202f642f6d7920732e6373760f09706c616365207261"
                        + "77206461746108524f4f5420202f640c09626567756e206561726c79000104726f77730100046e6f6e65e80701"
                        + "dc0b010365746c0565746c2d31046c6f61640263314d026b3101087261772064617461027630010364617901fb"
                        + "ffffffffffffffff01840703555443010872617720646174610203",
                made.begunAt(1));
    }

    @Test
    void aVersionWithEmptyPartsTranslates() {
        assertReads("01016101310000000000000000", source(ONE));
        assertReads(
                "010161013100000001000001016200010265750000",
                new StoredVersion(
                        "a",
                        ONE,
                        0,
                        Optional.of(Duration.ZERO),
                        Optional.empty(),
                        Map.of("b", ""),
                        Optional.of(StoredPartition.named("eu")),
                        Map.of()));
    }

    @Test
    void aVersionMayEndBeforeItsMappingsOrItsPartition() {
        assertReads("01 0161 0131 0000 00 00 00 00 00", source(ONE));
        assertReads("01 0161 0131 0000 00 00 00 00", source(ONE));
    }

    @Test
    void aPreviewThatLacksColumnsHasNoSchema() {
        assertReads(
                "0101610131010809707265766965770a3331092d310a630a540a00000000000000",
                source(ONE.withPreview(new StoredPreview(List.of(new Column("c", "T")), 31, -1, List.of()))));
    }

    @Test
    void hiddenMetadataMayPrecedeThatOfTheUser() {
        assertReads(
                "010161013103060966696c657312696e096931096c31097231092a092e7478740809706c61636520610d53544f"
                        + "5245202073333a2f2f62016b017600000000000000",
                source(ONE.withMetadata("k", "v")
                        .withFileState(FILE_STATE)
                        .withPlace("a", new Place(Place.Kind.STORE, "s3://b", ""))));
    }

    @Test
    void checksAndPinsTranslate() {
        assertReads("0104726f77730100046e6f6e65", CHECK);
        assertReads("0107616c6961733a780903776879016101310000000000000000", new Pin("alias:x", source(ONE), 9, "why"));
    }

    @Test
    void eachKindOfPartitionsTranslates() {
        var first = LocalDate.of(2026, 3, 2);
        assertReads(
                "0101020a323032362d30332d3032010a323032362d30342d30350a417369612f546f6b796f",
                new Periods(Periods.Unit.WEEKS, first, Optional.of(LocalDate.of(2026, 4, 5)), ZoneId.of("Asia/Tokyo")));
        assertReads(
                "0101000a323032362d30332d303200015a",
                new Periods(Periods.Unit.HOURS, first, Optional.empty(), ZoneOffset.UTC));
        assertReads("010202026575027573", new PartitionSet.Names(List.of("eu", "us")));
        assertReads("01030573686f7073", new PartitionSet.Added("shops"));
    }

    @Test
    void recipesAndTheNumbersOfModelsTranslate() {
        var recipes = List.of(
                new AssetRecipe(
                        "a", "load", Optional.of(new PartitionSet.Added("shops")), Map.of("b", InputMapping.BY_PATH)),
                new AssetRecipe("b", "get", Optional.empty(), Map.of()));
        assertReads(
                "01020161046c6f616401030573686f707301016204000162036765740000",
                new RecipeStore.Recipes(recipes, ProjectDigests.NONE));

        var change = new Transaction();
        AssetStore.add(change, source(ONE.withMetadata(ModelStore.MARK, "true")));
        byte[] number = ((Transaction.Append) change.parts().getLast()).record();
        String earlier = "011036303666646235373566343964343436";
        assertReads(earlier, RecordCodec.read(number, ModelStore.Recorded.class));
        assertReads(earlier, new ModelStore.Recorded("606fdb575f49d446"));
    }

    @Test
    void theSliceOfACauseTranslates() {
        var cause = new StoredCause("MANUAL", "s", List.of(), Map.of("partition", "eu", "zone", "UTC"));
        var slice = new StoredSlice(List.of("b", "a"), List.of("load"), List.of("c"), true);
        assertReads(
                "01064d414e55414c0173000309706172746974696f6e02657505736c6963652866726f6d206c6f61640a"
                        + "757020746f20610a757020746f20620a6f6e6c7920630a6d697373696e67047a6f6e6503555443",
                slice.addTo(cause));
        assertReads(
                "01044e4f4e4500000105736c696365076d697373696e67",
                new StoredSlice(List.of(), List.of(), List.of(), true).addTo(StoredCause.NONE));
        assertEquals(slice, StoredSlice.of(slice.addTo(cause).in(Optional.of(ZoneOffset.UTC))));
    }

    @Test
    void hashesStayTheSame() {
        assertEquals("58074da5bf4d503e", OF_BODY.version());
        assertEquals("03e766624efbec19", ENTRY.code());
        assertEquals("33085a64bde28549", digest(DAY::addTo));
        assertEquals("039058c6f2c0cb49", digest(LAST_THREE::addTo));
        Metadata metadata =
                Metadata.NONE.withDescription("d").withLabel("k", "v").withOwners(List.of("o"));
        assertEquals("2b8c68fb6282c655", digest(metadata::addTo));
    }

    private static String digest(Consumer<HashInput> input) {
        var hash = new HashInput();
        input.accept(hash);
        return StoredVersion.digest(hash);
    }
}
