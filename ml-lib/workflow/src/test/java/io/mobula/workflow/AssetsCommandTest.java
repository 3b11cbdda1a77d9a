package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.cli.TextTerminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The commands {@code mobula assets} and {@code mobula pools}. */
class AssetsCommandTest {
    private static final Workflow<Void, Integer> LOAD = Workflow.durable(
            "load", (w, _) -> w.task("load").reads("raw").produces("table").run(() -> 3));

    private static final Workflow<Void, String> REGIONS = Workflow.define(
            "regions",
            Void.class,
            (w, _) -> w.task("count")
                    .produces(Asset.named("regional").partitions(Partitions.added("regions")))
                    .run(() -> Partition.current().key()));

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private String run(CommandProvider command, int exitCode, String line) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(exitCode, command.run(line.isEmpty() ? List.of() : List.of(line.split(" ", -1)), terminal));
        return text.toString();
    }

    private String assets(String line) {
        return run(new AssetsCommand(), 0, line);
    }

    private String pools(String line) {
        return run(new PoolsCommand(), 0, line);
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void showsTheFirstRowsOfATable() {
        var table =
                new TablePreview(List.of(new TablePreview.Column("city", "VARCHAR")), 1, 52, List.of(List.of("Bern")));
        Assets.on(mobula).record(Asset.named("cities"), output -> output.preview(table));

        String shown = assets("show cities");

        assertContains("1 of 52 rows", shown);
        assertContains("Bern", shown);
    }

    @Test
    void showsOnePartitionWithItsVersionsAndFirstRows() {
        Asset cities = Asset.named("cities").partitions(Partitions.named("at", "ch", "de"));
        for (List<String> row : List.of(List.of("at", "Graz"), List.of("ch", "Bern"))) {
            var columns = List.of(new TablePreview.Column("city", "VARCHAR"));
            var table = new TablePreview(columns, 1, 52, List.of(row.subList(1, 2)));
            Assets.on(mobula).record(cities, row.getFirst(), output -> output.preview(table));
        }
        assets("record whole");

        String shown = assets("show cities");

        assertContains("2 fresh", shown);
        assertContains("Partition ch is fresh", shown);
        assertContains("|outside|", shown);
        assertContains("Bern", shown);
        assertContains("Graz", assets("show cities --partition at"));
        JsonNode json = JsonMapper.shared().readTree(assets("show cities --partition at --json"));
        assertEquals("at", json.at("/partition/key").asString());
        assertEquals(1, json.get("versions").size());
        assertContains("no version of partition 'de'", refusal("show cities --partition de"));
        assertContains("Leave out --partition", refusal("show whole --partition de"));
    }

    private String refusal(String line) {
        return assertThrows(IllegalArgumentException.class, () -> assets(line)).toString();
    }

    @Test
    void showsASourceWithAFileForEachPartition(@TempDir Path data) throws Exception {
        Asset sides = Asset.named("sides").partitions(Partitions.named("north", "south"));
        Workflow<Void, String> copy = Workflow.define(
                "copy",
                Void.class,
                (w, _) -> w.task("each").reads("raw").produces(sides).run(() -> "done"));
        Files.writeString(data.resolve("north.txt"), "n");
        Files.writeString(data.resolve("south.txt"), "s");
        Workflows.on(mobula)
                .register(copy.catalog(Catalog.at(data.toString()).with("raw", AssetLocation.of("{partition}.txt"))));
        assertContains("once a step has read them", refusal("partitions raw"));

        assets("refresh sides");

        assertContains("raw|fresh|", assets("list"));
        assertContains("has the partitions that steps have read: 2 fresh", assets("partitions raw"));
        assertContains("Partition north is fresh", assets("show raw --partition north"));
        assertEquals(List.of("raw", "sides"), Assets.on(mobula).partitioned());
        assertContains("Name one of them", refusal("check raw whole failed"));
        assertContains("raw is blocked", assets("check raw whole failed --partition south"));
    }

    @Test
    void commitsAndReadsAVersionedFolder(@TempDir Path work) throws IOException {
        Path source = Files.createDirectory(work.resolve("source"));
        Path note = Files.writeString(source.resolve("a.txt"), "one\n");
        Files.write(source.resolve("b.bin"), new byte[] {-1});
        String first = assets("commit notes " + source + " --store " + work.resolve("store"));
        assertContains("has 2 files: 2 added", first);
        String version = first.split(" ", -1)[1];
        assertContains("|" + version + "|", assets("list"));
        Path catalog = work.resolve("catalog.yaml");
        assertContains("Wrote 2 entries to " + catalog, assets("scan " + source + " --output " + catalog));

        Files.writeString(note, "two\n");
        assets("branch notes trial");
        assertContains("1 added", assets("commit notes " + note + " --into sub --branch trial"));
        assertContains("1 changed, 1 removed", assets("commit notes " + note + " --replace --message second"));
        assertEquals("one\n", assets("read notes a.txt --at " + version));
        assertEquals("two\n", assets("read notes sub/a.txt --at trial"));
        assertContains("second", assets("history notes"));
        assertContains("trial", assets("branches notes"));
        assertContains("removed", assets("diff notes"));
        assertContains("sub/a.txt", assets("diff notes main trial --json"));
        assertContains("b.bin", assets("files notes --at " + version));
        assets("export notes " + work.resolve("old") + " --at " + version);
        assertEquals("one\n", Files.readString(work.resolve("old/a.txt")));
        assertContains("Would delete 0 snapshots", assets("prune " + work.resolve("store") + " --dry-run"));

        for (String wrong : List.of(
                "read notes b.bin --at trial",
                "files notes --at nothing",
                "files other",
                "commit notes --remove b.bin",
                "commit notes " + note + " " + source,
                "export notes " + note + " --file a.txt"))
            assertThrows(IllegalArgumentException.class, () -> assets(wrong), wrong);
    }

    @Test
    void partitionsAreAddedShownAndRefreshed() {
        Workflows.on(mobula).register(REGIONS);
        assets("add-partitions regions north south");
        assertContains("north, south|missing", assets("partitions regional"));
        assertEquals(
                List.of("north", "south"),
                Refreshes.on(mobula).preview(Refresh.of("regional")).stream()
                        .flatMap(job -> job.partition().stream())
                        .toList());
        assertContains("1 of 1 done: 1 made", assets("refresh regional --partition north"));
        assertContains("1 fresh, 0 stale, 0 blocked, 1 missing", assets("partitions regional"));
        assertContains("1 of 1 done: 1 made", assets("refresh regional"));
        assertContains("Nothing needs to be made", assets("refresh regional"));

        JsonNode shown = JsonMapper.shared().readTree(assets("partitions regional --json"));
        assertEquals(2, shown.get("partitions").size());
        assertContains("regional", assets("show regional"));
        assertContains("regional", assets(""));
        String id = Refreshes.on(mobula).list().getLast().id();
        assertContains(id, assets("refreshes"));
        assertContains("succeeded", assets("refreshes " + id + " --cancel"));

        assertContains("regional[south] has version 7", assets("record regional --partition south --version 7"));
        assets("check regional complete failed --partition south");
        assertContains("south|blocked|7", assets("partitions regional"));
    }

    @Test
    void aRefreshSaysWhyItMakesAnAsset() {
        Workflows.on(mobula)
                .register(Workflow.define(
                        "copy",
                        String.class,
                        (w, database) -> w.task("copy").produces("copy").run(() -> "of " + database.get())));
        assertContains("Making copy: it is missing.", assets("refresh copy --input \"test\""));
        assertContains("Making copy: input has changed.", assets("refresh copy --input \"prod\""));
        assertFalse(assets("refresh copy --input \"prod\"").contains("Making"));
        assertContains("Making copy: a forced refresh asks for it.", assets("refresh copy --input \"prod\" --force"));
    }

    @Test
    void assetsAreRecordedExplainedCheckedAndForgotten() {
        assertContains("No asset has a version", assets(""));
        assertContains("Asset raw has version monday", assets("record raw rows=a=b --version monday --max-age 2d"));
        Workflows.on(mobula).start(LOAD, null).result();
        assertContains("No asset is stale", assets("--stale"));
        assets("record raw --version tuesday");
        assertContains("|load-1|input raw has a newer version", run(new AssetsCommand(), 1, "--stale"));
        assertContains("raw|monday", assets("show table"));
        assertContains("stale after 2 days", assets("show raw"));

        JsonNode shown = JsonMapper.shared().readTree(assets("show raw --json"));
        assertEquals("a=b", shown.at("/versions/1/metadata/rows").asString());
        assertEquals(
                "INPUT_CHANGED",
                JsonMapper.shared()
                        .readTree(assets("--json"))
                        .at("/1/reasons/0/kind")
                        .asString());

        assertContains("Asset raw is fresh", assets("check raw size failed --warn"));
        assertContains("warning: check 'size' has failed", assets("list"));
        assertContains("Asset raw is blocked", assets("check raw schema failed --message=changed"));
        assertContains("schema|block|failed|changed", assets("show raw"));
        assertContains("Asset raw is fresh", assets("check raw schema passed"));
        assets("forget raw");
        assertContains("table|fresh", assets(""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "record",
                "record a b",
                "record a =b",
                "record a --max-age 1y",
                "record a --max-age 999999999d",
                "record a --version=",
                "check a b maybe",
                "list --all",
                "drop a"
            })
    void wrongArgumentsChangeNothing(String line) {
        assertThrows(IllegalArgumentException.class, () -> assets(line));
        assertEquals(List.of(), Assets.on(mobula).list());
    }

    @ParameterizedTest
    @ValueSource(strings = {"show a", "forget a", "check a b passed"})
    void anUnknownAssetIsNamed(String line) {
        assertEquals(
                WorkflowException.Code.ASSET_UNKNOWN,
                assertThrows(WorkflowException.class, () -> assets(line)).code());
    }

    @Test
    void poolsShowTheirHoldersAndWaitingSteps() throws InterruptedException {
        assertContains("No live run holds", pools(""));
        Signal<String> go = Signal.of("go", String.class);
        Workflow<Void, List<String>> busy = Workflow.durable(
                "busy",
                (w, _) -> w.map(
                        "each",
                        Collections.nCopies(40, "acme"),
                        key -> w.block("b")
                                .pool(Pool.slots("db", 2))
                                .poolKey(key)
                                .run(() -> w.signal(go))));
        Run<?> run = Workflows.on(mobula).start(busy, null);
        Trace.until(() -> pools("").startsWith("db|2 slots|2|38|"));
        assertContains("/b|holding|normal|acme|", pools("show db"));
        assertContains("and 8 more", pools("show db"));
        assertEquals(42, pools("show db --all").lines().count());
        assertEquals(
                38,
                JsonMapper.shared()
                        .readTree(pools("show db --json"))
                        .get("waiting")
                        .size());
        run.kill();
        assertThrows(WorkflowException.class, run::result);
        assertContains("No live run uses pool 'db'", pools("show db"));
    }
}
