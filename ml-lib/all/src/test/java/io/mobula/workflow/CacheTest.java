package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Fn;
import io.mobula.api.Mobula;
import io.mobula.run.cli.TextTerminal;
import io.mobula.workflow.file.WorkflowFile;
import io.mobula.workflow.file.WorkflowFileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));

    private static final Workflow<Path, String> READ = Workflow.define(
            "read",
            Path.class,
            (w, file) -> w.task("load")
                    .cache(DAY)
                    .readsFile(file)
                    .run(() -> Files.exists(file.get()) ? Files.readString(file.get()) : "nothing"));

    /** Cannot be decoded while its file exists. */
    record Fragile(String file) {
        Fragile {
            if (Files.exists(Path.of(file))) throw new IllegalStateException("unreadable");
        }
    }

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    /** The result, and whether the last step has found it in the cache. */
    private <I> String run(Workflow<I, ?> workflow, I input) {
        Run<?> run = Workflows.on(mobula).start(workflow, input);
        Object result = run.result(Duration.ofSeconds(60));
        return result + (run.steps().getLast().state() == StepStatus.State.CACHED ? " cached" : "");
    }

    private String log(String run) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(0, new RunsCommand().run(List.of("logs", run), terminal), text.toString());
        return text.toString();
    }

    @Test
    void equalMapsHitWhateverTheirOrder() {
        Workflow<Map<Integer, String>, Integer> flow = Workflow.define(
                "size", (w, in) -> w.task("size").cache(DAY).run(() -> in.get().size()));
        var roomy = new HashMap<Integer, String>(4096);
        roomy.putAll(Map.of(17, "a", 2, "b", 1000, "c"));
        assertEquals("3", run(flow, roomy));
        assertEquals("3 cached", run(flow, new HashMap<>(roomy)));
        assertEquals("3 cached", run(flow, Map.copyOf(roomy)));
    }

    /** Runs the step with a map in one order, with an equal one in another order, and with the first again. */
    private List<String> inTwoOrders(Fn<Map<Integer, String>, Object> body) {
        Workflow<Map<Integer, String>, Object> flow =
                Workflow.define("orders", (w, in) -> w.task("use").cache(DAY).run(() -> body.apply(in.get())));
        var small = new HashMap<>(Map.of(17, "a", 2, "b"));
        var roomy = new HashMap<Integer, String>(4096);
        roomy.putAll(small);
        return List.of(run(flow, small), run(flow, roomy), run(flow, small));
    }

    @Test
    void theOrderOfAMapCountsOnlyIfTheResultMayShowIt() {
        assertEquals(List.of("[a, b]", "[b, a]", "[a, b] cached"), inTwoOrders(map -> List.copyOf(map.values())));
        assertEquals(List.of("ab", "ba", "ab cached"), inTwoOrders(map -> String.join("", map.values())));
        assertEquals(List.of("{17=a, 2=b}", "{2=b, 17=a}", "{17=a, 2=b} cached"), inTwoOrders(map -> "" + map));
        assertEquals(List.of("[b]", "[b] cached", "[b] cached"), inTwoOrders(map -> List.of(map.get(2))));
        assertEquals(
                List.of("19", "19 cached", "19 cached"),
                inTwoOrders(map -> map.keySet().stream().mapToInt(key -> key).sum()));
    }

    @Test
    void aDeclaredFileCountsByItsContents() throws IOException {
        Path file = folder.resolve("input.txt");
        assertEquals("nothing", run(READ, file));
        assertEquals("nothing", run(READ, file));
        assertTrue(log("read-2").contains("runs without its cache"), log("read-2"));
        assertEquals("one", run(READ, Files.writeString(file, "one")));
        assertEquals("two", run(READ, Files.writeString(file, "two")));
        assertEquals("one cached", run(READ, Files.writeString(file, "one")));
        assertFalse(log("read-5").contains("Warning"), log("read-5"));
    }

    @Test
    void aFolderOfABlockCountsForItsTasks() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Workflow<Path, Long> flow = Workflow.durable(
                "count",
                Path.class,
                (w, in) -> w.block("all")
                        .readsFile(in)
                        .run(() -> w.task("count").cache(DAY).run(() -> {
                            try (Stream<Path> files = Files.list(in)) {
                                return files.count();
                            }
                        })));
        assertEquals("0", run(flow, data));
        assertEquals("0 cached", run(flow, data));
        Files.createFile(data.resolve("new"));
        assertEquals("1", run(flow, data));
        Files.createDirectory(data.resolve("empty"));
        assertEquals("2", run(flow, data));
    }

    @Test
    void theKeysOfABlockCountForATaskWithItsOwnCache() {
        Workflow<String, Integer> flow = Workflow.durable(
                "keys",
                String.class,
                (w, version) -> w.block("all")
                        .cache(DAY.key(version))
                        .run(() -> w.task("one").cache(DAY).run(() -> 1)));
        assertEquals(List.of("1", "1 cached", "1"), List.of(run(flow, "v1"), run(flow, "v1"), run(flow, "v2")));
    }

    @Test
    void aResultIsNotKeptIfItsFileHasChangedMeanwhile() throws IOException {
        Workflow<Path, String> flow = Workflow.define(
                "racing",
                Path.class,
                (w, in) -> w.task("load")
                        .cache(DAY)
                        .readsFile(in)
                        .run(() -> Files.readString(Files.writeString(in.get(), "later"))));
        Path file = folder.resolve("input.txt");
        assertEquals("later", run(flow, Files.writeString(file, "earlier")));
        assertEquals("later", run(flow, Files.writeString(file, "earlier")));
    }

    @Test
    void theStoreOfAnArtifactIsNoInput() throws IOException {
        ArtifactStore store = ArtifactStore.folder(folder.resolve("store"));
        Workflow<Void, String> flow = Workflow.define(
                "saving",
                Void.class,
                (w, _) -> w.task("save")
                        .cache(DAY)
                        .run(() -> store.saveJson("model", 1).name()));
        assertEquals("model", run(flow, null));
        var _ = store.saveJson("other", 2);
        assertEquals("model cached", run(flow, null));
    }

    @Test
    void anEntryThatCannotBeDecodedIsAMiss() throws IOException {
        String file = folder.resolve("broken").toString();
        Workflow<Void, Fragile> flow = Workflow.define(
                "fragile",
                Void.class,
                (w, _) -> w.task("make").cache(DAY).run(() -> {
                    Files.deleteIfExists(Path.of(file));
                    return new Fragile(file);
                }));
        String made = run(flow, null);
        assertEquals(made + " cached", run(flow, null));
        Files.createFile(Path.of(file));
        assertEquals(made, run(flow, null));
    }

    private Workflow<Map<String, Object>, Object> file(String declared) throws IOException {
        return WorkflowFile.load(Files.writeString(folder.resolve("w.yaml"), """
                name: cat
                inputs: {path: text}
                steps:
                  load:
                    command: [cat, "${{ input.path }}"]
                    cache: {for: 1d, files: ["%s"]}
                result: "read ${{ steps.load }}"
                """.formatted(declared)));
    }

    @Test
    void aCommandNoticesAFileThatItDoesNotDeclare() throws IOException {
        Path data = Files.writeString(folder.resolve("input.txt"), "one");
        String other = Files.createFile(folder.resolve("other.txt")).toString();
        assertEquals("read one", run(file(other), Map.of("path", data.toString())));
        Files.writeString(data, "two");
        assertEquals("read two", run(file(other), Map.of("path", data.toString())));
    }

    @Test
    void aWorkflowFileDeclaresAbsolutePaths() throws IOException {
        Path data = folder.resolve("input.txt");
        Map<String, Object> input = Map.of("path", data.toString());
        for (String declared : List.of("${{ input.path }}", data.toString())) {
            Files.writeString(data, declared.length() + "a");
            assertEquals("read " + declared.length() + "a", run(file(declared), input));
            assertEquals("read " + declared.length() + "a cached", run(file(declared), input));
            Files.writeString(data, declared.length() + "b");
            assertEquals("read " + declared.length() + "b", run(file(declared), input));
        }
        assertTrue(assertThrows(WorkflowFileException.class, () -> file("input.txt"))
                .getMessage()
                .contains("must be absolute"));
        assertTrue(assertThrows(WorkflowException.class, () -> run(file("${{ input.path }}"), Map.of("path", "x")))
                .getMessage()
                .contains("must be absolute"));
    }
}
