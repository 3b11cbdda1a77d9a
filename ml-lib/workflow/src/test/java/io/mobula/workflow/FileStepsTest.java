package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FileStepsTest {
    private static final Queue<String> RAN = new ConcurrentLinkedQueue<>();
    private static String suffix = "";

    @TempDir
    private static Path marks;

    private Mobula mobula;
    private Assets assets;
    private ArtifactStore store;

    @BeforeAll
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home.resolve("mobula")));
        assets = Assets.on(mobula);
        store = ArtifactStore.folder(home.resolve("store"));
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    private static Asset output(String name, String glob) {
        return Asset.named(name + ".out").partitions(Partitions.files(name, glob));
    }

    /** Each input file has the path of its output. The run's input becomes the contents. */
    private static void write(String contents) throws IOException {
        StepFiles files = StepFiles.current();
        RAN.add(files.key());
        if (files.key().equals("flaky") && Files.exists(marks.resolve("broken"))) throw new IOException("not now");
        try (var paths = Files.walk(files.in())) {
            for (Path input : paths.filter(Files::isRegularFile).toList()) {
                Path target = files.out().resolve(Files.readString(input));
                Files.createDirectories(target.getParent());
                Files.writeString(target, contents + suffix);
            }
        }
    }

    private static Workflow<String, Void> workflow(String name, String glob) {
        return Workflow.define(
                name,
                String.class,
                (w, contents) -> w.task("each")
                        .retry(Retry.none())
                        .produces(output(name, glob))
                        .run(() -> write(contents.get())));
    }

    /** Takes pairs such as {@code path=text}, and paths to remove. */
    private void commit(String asset, String... changes) throws IOException {
        assets.folder(Asset.named(asset), store).commit("", change -> {
            for (String one : changes) {
                String[] parts = one.split("=", 2);
                if (parts.length == 1) change.remove(one);
                else change.put(parts[0], parts[1].getBytes(UTF_8));
            }
        });
    }

    /** Returns the keys that were processed. */
    private List<String> run(Workflow<String, Void> workflow, String input) {
        RAN.clear();
        Workflows.on(mobula).start(workflow, input).result();
        return RAN.stream().sorted().toList();
    }

    private Map<String, String> contents(String asset) throws IOException {
        FolderSnapshot files = assets.folder(asset).orElseThrow().snapshot();
        var texts = new TreeMap<String, String>();
        for (FolderFile file : files.files()) texts.put(file.path(), new String(files.bytes(file.path()), UTF_8));
        return texts;
    }

    @Test
    void processesOnlyChangesAndRemovesTheOutputsOfDeletedFiles() throws IOException {
        var workflow = workflow("changes", "/*");
        commit("changes", "a=A", "b%2F=B", "dir/1=D/1", "dir/2=D/2");
        assertEquals(List.of("a", "b%2F", "dir"), run(workflow, "x"));
        assertEquals(List.of(), run(workflow, "x"));

        commit("changes", "b%2F", "c=B", "dir/2");
        assertEquals(List.of("c", "dir"), run(workflow, "x"));
        assertEquals(Map.of("A", "x", "B", "x", "D/1", "x"), contents("changes.out"));

        assertEquals(List.of("a", "c", "dir"), run(workflow, "y"), "a captured value has changed");
        commit("changes", "a", "c", "dir");
        assertEquals(List.of(), run(workflow, "y"));
        assertEquals(Map.of(), contents("changes.out"));
    }

    @Test
    void eachFileHasItsOwnState() throws IOException {
        commit("states", "changed=C", "deleted=D", "flaky=F", "same=S");
        Files.createFile(marks.resolve("broken"));
        assertFails("1 of 4 have failed", workflow("states", "/*"));
        Files.delete(marks.resolve("broken"));
        commit("states", "changed=C2", "deleted", "new=N");
        assertEquals(
                List.of("changed STALE", "deleted STALE", "flaky BLOCKED", "new MISSING", "same FRESH"),
                states("states.out"));

        var _ = run(workflow("states", "/*"), "x");
        assertEquals(List.of("changed FRESH", "flaky FRESH", "new FRESH", "same FRESH"), states("states.out"));
    }

    private List<String> states(String asset) {
        return assets.partitions(asset).orElseThrow().partitions().stream()
                .map(one -> one.key() + " " + one.state())
                .toList();
    }

    @Test
    void aGlobChoosesTheFilesAndMustMatchOne() throws IOException {
        commit("globs", "a.png=1", "x/y/b.png=2", "x/c.txt=3");
        assertEquals(List.of("a.png", "x/y/b.png"), run(workflow("globs", "/**/*.png"), ""));
        assertEquals(List.of("x/c.txt", "x/y"), run(workflow("globs", "/*/*"), ""));
        assertEquals(Map.of("2", "", "3", ""), contents("globs.out"));
        assertEquals(List.of("/"), run(workflow("globs", "/"), ""));
        assertFails("matches none of the 3 files", workflow("globs", "/*.jpg"));
        assertThrows(IllegalArgumentException.class, () -> Partitions.files("globs", "*.png"));
    }

    @Test
    void aFailedFileKeepsTheOthersAndIsRepeatedAlone() throws IOException {
        var workflow = workflow("failing", "/*");
        commit("failing", "flaky=F", "good=G");
        Files.createFile(marks.resolve("broken"));
        Run<Void> first = Workflows.on(mobula).start(workflow, "x");
        String message = assertThrows(WorkflowException.class, first::result).getMessage();
        assertTrue(message.contains("1 of 2 have failed") && message.contains("not now"), message);
        assertEquals(Map.of("G", "x"), contents("failing.out"));
        assertEquals(
                AssetStatus.State.BLOCKED,
                assets.find("failing.out").orElseThrow().state());

        Files.delete(marks.resolve("broken"));
        assertEquals(List.of("flaky"), run(workflow, "x"));
        RAN.clear();
        first.retry();
        first.result();
        assertEquals(List.of("flaky"), List.copyOf(RAN));
        assertEquals(Map.of("F", "x", "G", "x"), contents("failing.out"));
        assertEquals(
                AssetStatus.State.FRESH,
                assets.find("failing.out").orElseThrow().state());
    }

    @Test
    void aChangedStaticFieldOrEarlierStepRepeatsAllFiles() throws IOException {
        IntFunction<Workflow<String, Void>> staging = rate -> Workflow.define("staged", String.class, (w, contents) -> {
            var stage = w.task("stage", () -> rate);
            return w.task("each").after(stage).produces(output("staged", "/*")).run(() -> write(contents.get()));
        });
        commit("staged", "a=A");
        assertEquals(List.of("a"), run(staging.apply(1), "x"));
        assertEquals(List.of(), run(staging.apply(1), "x"));
        assertEquals(List.of("a"), run(staging.apply(2), "x"));
        suffix = "!";
        try {
            assertEquals(List.of("a"), run(staging.apply(2), "x"));
            assertEquals(Map.of("A", "x!"), contents("staged.out"));
        } finally {
            suffix = "";
        }
    }

    @Test
    void twoFilesMayNotWriteOnePath() throws IOException {
        var workflow = workflow("twice", "/*");
        commit("twice", "b=same", "c=same");
        assertFails("c: it writes out/same, but b has written out/same", workflow);
        commit("twice", "c", "a=same/inner");
        assertFails("a: it writes out/same/inner, but b has written out/same", workflow);
        commit("twice", "b");
        assertEquals(List.of("a"), run(workflow, ""));
        assertEquals(Map.of("same/inner", ""), contents("twice.out"));
    }

    private void assertFails(String part, Workflow<String, Void> workflow) {
        String message =
                assertThrows(WorkflowException.class, () -> run(workflow, "")).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static Workflow<Void, ?> stages(String script) {
        return Workflow.define("stages", Void.class, (w, _) -> {
            var first = w.task("first").produces(output("stages", "/*")).run(() -> write("text"));
            return w.task("second")
                    .after(first)
                    .produces(output("stages.out", "/*"))
                    .run(Command.of("sh", "-c", script + " < in/$MOBULA_PARTITION > out/$MOBULA_PARTITION.2"));
        });
    }

    @Test
    void aRefreshRunsAChainAndOtherCodeMakesItStale() throws Exception {
        commit("stages", "a=A");
        Workflows.on(mobula).register(stages("tr t T"));
        assertEquals(2, assets.refresh("stages.out.out").jobs().made());
        assertEquals(0, assets.refresh("stages.out.out").jobs().made());
        commit("stages", "b=B");
        assets.refresh("stages.out.out");
        assertEquals(Map.of("A.2", "TexT", "B.2", "TexT"), contents("stages.out.out"));
        assertEquals(
                "1", assets.versions("stages.out.out").getFirst().metadata().get("files.processed"));

        FileLineage middle = assets.folder("stages.out.out")
                .orElseThrow()
                .lineage("B.2")
                .inputs()
                .getFirst();
        FileLineage source = middle.inputs().getFirst();
        assertEquals(
                List.of("B", "b", "stages"),
                List.of(middle.file().path(), source.file().path(), source.asset()));

        Workflows.on(mobula).register(stages("tr x X"));
        assertEquals(1, assets.refresh("stages.out.out").jobs().made());
        assertEquals(Map.of("A.2", "teXt", "B.2", "teXt"), contents("stages.out.out"));
    }

    @Test
    void plainCodeRunsAllFilesAgainWhenAnotherInputChanges() throws IOException {
        Workflow<String, Void> workflow = Workflow.durable("plain", (w, _) -> {
            w.task("each")
                    .reads("plain.words")
                    .produces(output("plain", "/*"))
                    .run(() -> write(
                            new String(StepFiles.current().folder("plain.words").bytes("word"), UTF_8)));
            return null;
        });
        commit("plain", "a=A");
        commit("plain.words", "word=one");
        assertEquals(List.of("a"), run(workflow, ""));
        assertEquals(List.of(), run(workflow, ""));
        commit("plain.words", "word=two");
        assertEquals(List.of("a"), run(workflow, ""));
        assertEquals(Map.of("A", "two"), contents("plain.out"));
    }

    private static Workflow<String, Void> cached(String name, String codeVersion, String key, Path settings) {
        String file = settings.toString();
        return Workflow.define(
                name,
                String.class,
                (w, _) -> w.task("each")
                        .cache(Cache.forTime(Duration.ofDays(1)).key(key))
                        .readsFile(settings)
                        .produces(output(name, "/*").codeVersion(codeVersion))
                        .run(() -> write(Files.readString(Path.of(file)))));
    }

    @Test
    void aDeclaredFileAKeyAndAVersionOfTheCodeEachRepeatAllFiles(@TempDir Path folder) throws IOException {
        Path settings = Files.writeString(folder.resolve("settings"), "one");
        commit("declared", "a=A");
        assertEquals(List.of("a"), run(cached("declared", "1", "x", settings), ""));
        assertEquals(List.of(), run(cached("declared", "1", "x", settings), ""));
        assertEquals(List.of("a"), run(cached("declared", "2", "x", settings), ""), "the version");
        assertEquals(List.of("a"), run(cached("declared", "2", "y", settings), ""), "the key");

        Files.writeString(settings, "two");
        commit("declared", "b=B");
        assertEquals(List.of("a", "b"), run(cached("declared", "2", "y", settings), ""));
        assertEquals(Map.of("A", "two", "B", "two"), contents("declared.out"));
    }
}
