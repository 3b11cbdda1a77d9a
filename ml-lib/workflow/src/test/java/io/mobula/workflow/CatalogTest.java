package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.run.DeciderControl;
import io.mobula.run.RunClient;
import io.mobula.run.exec.RunHooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CatalogTest {
    private static final Queue<String> RAN = new ConcurrentLinkedQueue<>();
    private static final AtomicReference<CompletableFuture<Boolean>> REPLAY_GATE =
            new AtomicReference<>(CompletableFuture.completedFuture(true));
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));

    private static final Workflow<Void, String> PLAIN = Workflow.define("plain", Void.class, (w, _) -> {
        var upper = w.task("upper").reads("raw").produces("text.upper").run(() -> copy("raw", "text.upper"));
        return w.task("again")
                .after(upper)
                .reads("text.upper")
                .produces("text.again")
                .run(() -> copy("text.upper", "text.again"));
    });

    private static final Workflow<Void, String> CACHED = Workflow.define(
            "cached",
            Void.class,
            (w, _) -> w.task("upper")
                    .cache(DAY)
                    .reads("raw")
                    .produces("text.upper")
                    .run(() -> copy("raw", "text.upper")));

    private Mobula mobula;
    private Workflows workflows;
    private Assets assets;
    private Path folder;
    private Catalog catalog;

    private static String copy(String from, String to) throws IOException {
        RAN.add(to);
        var text = new StringBuilder();
        for (AssetLocation input : Catalog.inputs(from))
            text.append(Files.readString(input.file()).toUpperCase(Locale.ROOT));
        Files.writeString(Catalog.output(to).file(), text);
        return text.toString();
    }

    private static String taken() {
        String steps = String.join(" ", RAN.stream().sorted().toList());
        RAN.clear();
        return steps;
    }

    @BeforeAll
    void connect(@TempDir Path journal) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(journal));
        workflows = Workflows.on(mobula);
        assets = Assets.on(mobula);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    @BeforeEach
    void begin(@TempDir Path data) throws IOException {
        assets.list().forEach(asset -> assets.forget(asset.name()));
        RAN.clear();
        folder = data;
        catalog = Catalog.at(data.toString())
                .with("raw", AssetLocation.of("raw.txt"))
                .with("text.{name}", AssetLocation.of("out/{name}.txt"));
        write("raw.txt", "a");
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private String run(Workflow<Void, String> workflow) {
        return workflows.start(workflow.catalog(catalog), null).result();
    }

    private String stepsOf(Slice slice) {
        var _ = workflows.slice(slice).start(PLAIN.catalog(catalog), null).result();
        return taken();
    }

    private static void assertRefused(Class<? extends Exception> type, Executable action, String... texts) {
        String message = assertThrows(type, action).getMessage();
        for (String text : texts) assertTrue(message.contains(text), message);
    }

    @Test
    void theMostExactEntryWinsAndNamesStayInTheirFolder() {
        Catalog all = catalog.root("s3://bucket/shop").with("{any}", AssetLocation.of("rest/{any}.csv"));

        assertEquals(
                "s3://bucket/shop/out/x.txt", all.find("text.x").orElseThrow().path());
        assertEquals(
                AssetLocation.of("s3://bucket/shop/rest/y.csv"), all.find("y").orElseThrow());
        assertTrue(catalog.find("y").isEmpty());
        assertRefused(IllegalArgumentException.class, () -> all.find("text.../x"), "plain name");
        assertRefused(
                IllegalArgumentException.class,
                () -> all.with("{name}.text", AssetLocation.of("{name}")).find("text.text"),
                "fits both");
        assertRefused(IllegalArgumentException.class, () -> all.root("s3://me:word@bucket"), "without a user");
    }

    @Test
    void aFileHasEnvironmentsAndNamesAllMistakes() throws IOException {
        Path file = write("catalog.yaml", """
                root: data
                assets:
                  orders: {path: orders.txt, csv: {delimiter: ";", titleRows: 2}}
                environments:
                  cloud: {root: "s3://bucket"}
                """);
        var options = Map.<String, Object>of("delimiter", ";", "titleRows", "2");

        assertEquals(
                new AssetLocation(folder + "/data/orders.txt", AssetLocation.Format.CSV, options),
                Catalog.load(file).find("orders").orElseThrow());
        assertEquals(
                "s3://bucket/orders.txt",
                Catalog.load(file, "cloud").find("orders").orElseThrow().path());
        assertRefused(IllegalArgumentException.class, () -> Catalog.load(file, "clod"), "cloud");
        write("catalog.yaml", "assets:\n  a: {path: a, format: excel}\n  'b.{x}': b.csv\nshare-cache: true\n");
        assertRefused(
                IllegalArgumentException.class,
                () -> Catalog.load(file),
                "yaml:2:",
                "yaml:3:",
                "lacks {x}",
                "Set the store");
    }

    @Test
    void aCachedStepRunsAgainWhenItsSourceOrItsOutputChanges() throws IOException {
        assertEquals("A", run(CACHED));
        assertEquals("A", run(CACHED));
        assertEquals("text.upper", taken());

        write("raw.txt", "bb");
        assertEquals(List.of("raw"), assets.observe());
        assertEquals(
                AssetStatus.State.STALE, assets.find("text.upper").orElseThrow().state());
        assertEquals("BB", run(CACHED));
        assertEquals(
                AssetStatus.State.FRESH, assets.find("text.upper").orElseThrow().state());

        write("out/upper.txt", "edited");
        assertEquals("BB", run(CACHED));
        assertEquals("BB", Files.readString(folder.resolve("out/upper.txt")));
        assertEquals("text.upper text.upper", taken());
    }

    @Test
    void slicesLookAtTheFiles() throws IOException {
        assertEquals("text.upper", stepsOf(Slice.upTo("text.upper")));
        assertEquals("text.again", stepsOf(Slice.missing()));
        assertEquals("", stepsOf(Slice.missing()));
        assertEquals("text.again", stepsOf(Slice.from("again")));

        Files.delete(folder.resolve("out/upper.txt"));
        assertRefused(WorkflowException.class, () -> stepsOf(Slice.from("again")), "'text.upper' is missing");
        assertEquals("text.again text.upper", stepsOf(Slice.missing()));
    }

    @Test
    void missingUnwrittenAndChangedFilesStopAStep() throws IOException {
        Workflow<Void, String> idle = Workflow.define(
                "idle",
                Void.class,
                (w, _) -> w.task("idle")
                        .retry(Retry.none())
                        .reads("text.upper")
                        .produces("text.none")
                        .run(() -> ""));

        assertRefused(WorkflowException.class, () -> run(idle), "there is no file at " + folder + "/out/upper.txt");
        assertEquals("A", run(PLAIN));
        assertRefused(WorkflowException.class, () -> run(idle), "has not written asset 'text.none'");
        write("out/upper.txt", "edited");
        assertRefused(WorkflowException.class, () -> run(idle), "have changed since step upper made them");
    }

    private static Workflow<Void, String> writing(String name, String... reads) {
        return Workflow.define(
                "writing",
                Void.class,
                (w, _) -> w.task("write")
                        .retry(Retry.none())
                        .reads(reads)
                        .produces("parts")
                        .run(() -> name.isEmpty()
                                ? ""
                                : Files.writeString(
                                                Files.createDirectories(Catalog.output("parts")
                                                                .file())
                                                        .resolve(name),
                                                "x")
                                        .toString()));
    }

    @Test
    void oldFilesAreNoOutputUnlessTheStepReadsThem() throws IOException {
        catalog = catalog.with("parts", AssetLocation.of("parts"));
        run(writing("a"));
        write("parts/.keep", "");
        run(writing("a"));

        assertRefused(WorkflowException.class, () -> run(writing("")), "is from earlier, like 1 more");
        assertRefused(WorkflowException.class, () -> run(writing("b")), "parts/a is from earlier.");
        run(writing("", "parts"));
    }

    @Test
    void aVersionCountsOnlyInItsEnvironment() throws Exception {
        Catalog real = catalog;
        Files.createDirectory(folder.resolve("test"));
        write("test/raw.txt", "t");
        workflows.register(PLAIN.catalog(real));
        assets.refresh("text.again");
        catalog = real.root(folder + "/test");
        assertEquals("T", run(PLAIN));
        write("raw.txt", "b");
        RAN.clear();

        catalog = real;
        Workflow<Void, String> reader = Workflow.define(
                "reader",
                Void.class,
                (w, _) -> w.task("read").reads("text.again").run(() -> ""));
        assertRefused(
                WorkflowException.class, () -> run(reader), "was last made for " + folder + "/test/out/again.txt");
        assertEquals(2, assets.refresh("text.again").jobs().made());
        assertEquals("B", Files.readString(folder.resolve("out/again.txt")));
        assertEquals(0, assets.refresh("text.again").jobs().made());

        write("other.txt", "o");
        workflows.register(PLAIN.catalog(real.with("raw", AssetLocation.of("other.txt"))));
        assets.refresh("text.again");
        assertEquals("O", Files.readString(folder.resolve("out/again.txt")));

        assets.forget("text.again");
        run(reader); // finds the files, but not what they were made from
        assertEquals(1, assets.refresh("text.again").jobs().made());
    }

    @Test
    void anotherStoreHasNoneOfTheAssetsWithoutAnEntry() {
        Workflow<Void, String> stored = Workflow.define(
                "stored",
                Void.class,
                (w, _) -> w.task("make").produces("kept").run(() -> String.valueOf(RAN.add("kept"))));
        for (String store : List.of("one", "one", "two")) {
            var _ = workflows
                    .slice(Slice.missing())
                    .start(stored.catalog(catalog.store(store)), null)
                    .result();
        }

        assertEquals("kept kept", taken());
    }

    @Test
    void aRunStaysInItsEnvironment() throws IOException {
        Files.delete(folder.resolve("raw.txt"));
        Run<String> run = workflows.start(PLAIN.catalog(catalog), null);
        assertRefused(WorkflowException.class, run::result, "there is no file");
        write("raw.txt", "a");

        Run<String> moved = workflows
                .find(PLAIN.catalog(catalog.root(folder + "/other")), run.id())
                .orElseThrow();
        moved.retry();
        assertRefused(WorkflowException.class, moved::result, "began with a catalog at " + folder + ",");

        Run<String> same = workflows.find(PLAIN.catalog(catalog), run.id()).orElseThrow();
        same.retry();
        assertEquals("A", same.result());
    }

    @Test
    void eachPartitionHasItsFile() throws Exception {
        Asset sides = Asset.named("sides").partitions(Partitions.named("north", "south"));
        Workflow<Void, String> regions = Workflow.define("regions", Void.class, (w, _) -> {
            var each = w.task("each").reads("in").produces(sides).run(() -> copy("in", "sides"));
            return w.task("all").after(each).produces("text.all").run(() -> copy("sides", "text.all"));
        });
        write("north.txt", "n");
        write("south.txt", "s");
        catalog = catalog.with("in", AssetLocation.of("{partition}.txt"))
                .with("sides", AssetLocation.of("sides/{partition}"));
        workflows.register(regions.catalog(catalog));

        assets.refresh("text.all");

        assertEquals("NS", Files.readString(folder.resolve("out/all.txt")));
        assertEquals("sides sides text.all", taken());

        write("south.txt", "z");
        assertEquals(List.of("in"), assets.observe());
        assets.refresh("text.all");
        assertEquals("NZ", Files.readString(folder.resolve("out/all.txt")));
        assertEquals("sides text.all", taken());

        write("sides/north", "half");
        assertRefused(
                WorkflowException.class,
                () -> workflows
                        .slice(Slice.only("text.all"))
                        .start(regions.catalog(catalog), null)
                        .result(),
                "have changed since step each");

        Files.delete(folder.resolve("south.txt"));
        assertEquals(List.of("in", "sides"), assets.observe());
        assertEquals(
                AssetStatus.State.STALE, assets.find("text.all").orElseThrow().state());
    }

    @Test
    void twoJournalsShareTheirHits(@TempDir Path otherJournal) throws IOException {
        catalog = catalog.store("store").shareCache();
        assertEquals("A", run(CACHED));
        String version = assets.versions("text.upper").getFirst().version();

        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(otherJournal))) {
            assertEquals(
                    "A",
                    Workflows.on(other).start(CACHED.catalog(catalog), null).result());
            assertEquals("text.upper", taken());
            assertEquals(
                    version, Assets.on(other).versions("text.upper").getFirst().version());

            write("raw.txt", "bb");
            assertEquals(
                    "BB",
                    Workflows.on(other).start(CACHED.catalog(catalog), null).result());
        }
        assertEquals("BB", run(CACHED));
        assertEquals("text.upper", taken());

        write("raw.txt", "a"); // its result is in the store, but its output is overwritten
        assertEquals("A", run(CACHED));
        assertEquals("A", Files.readString(folder.resolve("out/upper.txt")));
    }

    @Test
    void aPatternForFoldersIsNotTakenForTheFilesBesideThem() {
        var refusal = assertThrows(IllegalArgumentException.class, () -> catalog.with("raw", AssetLocation.of("g/*/")));
        assertTrue(refusal.getMessage().contains("Add **"), refusal::getMessage);
    }

    private static Workflow<Void, String> failingWriter() {
        return Workflow.define(
                "half",
                Void.class,
                (w, _) -> w.task("half")
                        .retry(Retry.none())
                        .produces("text.half")
                        .run(() -> {
                            Files.writeString(Catalog.output("text.half").file(), "ha");
                            if (RAN.add("half")) throw new IOException("the disk is full");
                            return "";
                        }));
    }

    @Test
    void theFilesOfAFailedStepAreNoVersionUntilTheyAreAccepted() throws IOException {
        Workflow<Void, String> reader = Workflow.define(
                "reader",
                Void.class,
                (w, _) -> w.task("read")
                        .reads("text.half")
                        .produces("text.read")
                        .run(() -> copy("text.half", "text.read")));
        assertRefused(WorkflowException.class, () -> run(failingWriter()), "the disk is full");
        assertRefused(WorkflowException.class, () -> run(reader), "may be half written");

        write("out/half.txt", "whole");
        assets.record(Asset.named("text.half"), _ -> {});
        assertEquals("WHOLE", run(reader));

        assertRefused(WorkflowException.class, () -> run(failingWriter()), "the disk is full");
        assertRefused(WorkflowException.class, () -> run(reader), "may be half written");
        assertEquals(List.of("text.half"), assets.observe());
        assertRefused(WorkflowException.class, () -> run(reader), "may be half written");
    }

    @Test
    void runsThatWriteOneLocationTakeTurns() throws IOException {
        Workflow<Void, String> counting = Workflow.define(
                "counting",
                Void.class,
                (w, _) -> w.task("count")
                        .retry(Retry.none())
                        .produces("text.count")
                        .run(() -> {
                            Path file = Catalog.output("text.count").file();
                            String before = Files.exists(file) ? Files.readString(file) : "";
                            for (int i = 0; i < 50; i++) Files.writeString(file, before + "x");
                            return "";
                        }));
        List<Run<String>> runs = Stream.generate(() -> workflows.start(counting.catalog(catalog), null))
                .limit(4)
                .toList();

        for (Run<String> run : runs) assertEquals("", run.result());
        assertEquals("xxxx", Files.readString(folder.resolve("out/count.txt")));
    }

    @Test
    void aWriterKeepsItsTurnWhenItsDeciderDies(@TempDir Path home) throws Exception {
        Trace trace = Trace.in(folder);
        Workflow<Boolean, String> writing = Workflow.durable("writing", Boolean.class, (w, isFirst) -> {
            if (isFirst) REPLAY_GATE.get().join();
            return w.task("write").produces("text.turn").run(() -> {
                trace.hold("begin");
                Files.writeString(Catalog.output("text.turn").file(), "" + trace.note("end"));
                return "";
            });
        });
        try (Mobula own = Mobula.connect(ConnectOptions.embedded().withDirectory(home))) {
            Workflows runs = Workflows.on(own);
            DeciderControl decider = RunClient.takeControl(own, InstantSource.system(), RunHooks.NONE);
            Run<String> first = runs.start(writing.catalog(catalog), true);
            trace.await("begin");
            Run<String> second = runs.start(writing.catalog(catalog), false);

            REPLAY_GATE.set(new CompletableFuture<>());
            try {
                decider.restart();
                Workflow<Void, Long> counting =
                        Workflow.durable("counting", (w, _) -> w.task("count", () -> trace.count("begin")));
                for (int i = 0; i < 5; i++)
                    assertEquals(1, runs.start(counting, null).result());
            } finally {
                trace.note("go");
                REPLAY_GATE.get().complete(true);
            }
            assertEquals("", first.result() + second.result());
            assertEquals(List.of("begin", "go", "end", "begin", "end"), trace.words());
        }
    }
}
