package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A declaration that could not be carried out is refused where it is written, before any run. */
class DeclarationsTest {
    private static final LocalDate DAY = LocalDate.of(2026, 3, 1);
    private static final Partitions DAYS = Partitions.days(DAY, ZoneOffset.UTC);
    private static final Asset BY_FILE = Asset.named("small").partitions(Partitions.files("images", "/*"));
    private static final CodeTask TASK = Steps.INSTANCE.task("step");
    private static final CodeMap<Integer> MAP = Steps.INSTANCE.map("all", List.of(1));
    private static final Catalog CATALOG = Catalog.at("/data");

    private static Arguments refused(String expected, Supplier<?> declaration) {
        return Arguments.of(expected, declaration);
    }

    private static String[] names(int count) {
        return IntStream.range(0, count).mapToObj(n -> "n" + n).toArray(String[]::new);
    }

    static Stream<Arguments> steps() {
        return Stream.of(
                refused("produces asset a twice", () -> TASK.produces("a").produces("a")),
                refused(
                        "their partitions differ",
                        () -> TASK.produces(Asset.named("a"), Asset.named("b").partitions(DAYS))),
                refused(
                        "two mappings",
                        () -> TASK.reads("a", PartitionMapping.last(2)).reads("a", PartitionMapping.last(3))),
                refused("read at most 1000", () -> TASK.reads(names(1_001))),
                refused(
                        "at most 100 assets",
                        () -> TASK.produces(
                                Stream.of(names(101)).map(Asset::named).toArray(Asset[]::new))),
                refused("Use a further step", () -> TASK.produces(BY_FILE).produces("b")),
                refused("Use a further step", () -> TASK.produces(BY_FILE).reads("small")),
                refused("cannot have an undo", () -> TASK.produces(BY_FILE).run(() -> 1, _ -> {})),
                refused("The pool key has 201 characters", () -> TASK.poolKey("k".repeat(201))),
                refused("The pool key is null", () -> TASK.poolKey(null)),
                refused("must be at least 1", () -> MAP.concurrency(0)),
                refused("a share from 0 to 1", () -> MAP.minSuccess(90)),
                refused("a share from 0 to 1", () -> MAP.minSuccess(Double.NaN)));
    }

    static Stream<Arguments> partitions() {
        return Stream.of(
                refused("the years 1970 to 9999", () -> Partitions.hours(LocalDate.of(1969, 12, 31), ZoneOffset.UTC)),
                refused("the years 1000 to 9999", () -> Partitions.days(LocalDate.MAX, ZoneOffset.UTC)),
                refused("must be from 2026-03-01", () -> DAYS.until(DAY.minusDays(1))),
                refused("to the year 9999", () -> DAYS.until(LocalDate.MAX)),
                refused("Only partitions by time", () -> Partitions.named("a").until(DAY)),
                refused("this has 0", () -> Partitions.named(List.of())),
                refused("this has 1001", () -> Partitions.named(names(1_001))),
                refused("has 'a' twice", () -> Partitions.named("a", "b", "a")),
                refused("name of a partition", () -> Partitions.named(".")),
                refused("name of a partition", () -> Partitions.named("..")),
                refused("name of a partition", () -> Partitions.named("-a")),
                refused("name of a partition", () -> Partitions.named("a/b")),
                refused("name of a partition", () -> Partitions.named("a\\b")),
                refused("A window of 0", () -> PartitionMapping.previous(0)),
                refused("names 0 partitions", () -> Refresh.of("a").partitions()));
    }

    static Stream<Arguments> catalogs() {
        AssetLocation byName = AssetLocation.of("{a}");
        return Stream.of(
                refused("must not be blank", () -> AssetLocation.of(" ")),
                refused("control character", () -> AssetLocation.of("a\nb")),
                refused("home folder", () -> AssetLocation.of("~/a.csv")),
                refused("without a user", () -> AssetLocation.of("s3://ann:secret@bucket/a")),
                refused("without a user", () -> AssetLocation.of("s3://bucket/a?key=secret")),
                refused("without a password", () -> CATALOG.store("s3://bucket/a?region=x&password=secret")),
                refused("without a password", () -> CATALOG.store("folder?region=x")),
                refused("is not a CSV option", () -> AssetLocation.of("a.csv").csv("separator", ";")),
                refused(
                        "takes no CSV options",
                        () -> AssetLocation.of("a.csv").csv("header", false).format(AssetLocation.Format.PARQUET)),
                refused("single brace", () -> CATALOG.with("x", AssetLocation.of("a{"))),
                refused("The path has {a}", () -> CATALOG.with("x", byName)),
                refused("The path lacks {b}", () -> CATALOG.with("{a}.{b}", byName)),
                refused("with different names", () -> CATALOG.with("{a}.{a}", byName)),
                refused("up to 3 parts", () -> CATALOG.with("{a}.{b}.{c}.{d}", byName)),
                refused("belongs only into the path", () -> CATALOG.with("{partition}", byName)),
                refused(
                        "fits both",
                        () -> CATALOG.with("x.{a}", byName)
                                .with("{a}.y", byName)
                                .find("x.y")),
                refused(
                        "must be a plain name",
                        () -> CATALOG.with("x.{a}", byName).find("x...")),
                refused(
                        "must be a plain name",
                        () -> CATALOG.with("x.{a}", byName).find("x.*")),
                refused(
                        "would overwrite each other",
                        () -> CATALOG.with("x", AssetLocation.of("x.csv")).find("x", "north")),
                refused(
                        "cannot lead out of a root",
                        () -> Catalog.at("s3://bucket/a")
                                .with("x", AssetLocation.of("b/../../c"))
                                .find("x")));
    }

    @ParameterizedTest
    @MethodSource({"steps", "partitions", "catalogs"})
    void theRefusalNamesTheMistakeAndNoSecret(String expected, Supplier<?> declaration) {
        String message =
                assertThrows(IllegalArgumentException.class, declaration::get).getMessage();
        assertTrue(message.contains(expected) && !message.contains("secret"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "/data, b/../c.csv, /data/c.csv, CSV",
        "/data, s3://other/c.ndjson.gz, s3://other/c.ndjson.gz, JSON_LINES",
        "s3://bucket/a/, b/../c.PARQUET, s3://bucket/a/c.PARQUET, PARQUET",
        "s3://bucket/a, ., s3://bucket/a, BYTES",
        "s3://bucket/a, /disk/{{c}}.json, /disk/{c}.json, BYTES"
    })
    void aPathIsResolvedAgainstItsRoot(String root, String path, String expected, AssetLocation.Format format) {
        assertEquals(
                Optional.of(new AssetLocation(expected, format, Map.of())),
                Catalog.at(root).with("x", AssetLocation.of(path)).find("x"));
    }

    @ParameterizedTest
    @CsvSource({"raw.eu.sales, /data/exact", "raw.eu.stock, /data/europe/stock", "raw.us.stock, /data/all/us.stock"})
    void theMostSpecificEntryCounts(String asset, String expected) {
        Catalog catalog = CATALOG.with("raw.{a}", AssetLocation.of("all/{a}"))
                .with("raw.eu.{a}", AssetLocation.of("europe/{a}"))
                .with("raw.eu.sales", AssetLocation.of("exact"));
        assertEquals(expected, catalog.find(asset).orElseThrow().path());
    }
}
