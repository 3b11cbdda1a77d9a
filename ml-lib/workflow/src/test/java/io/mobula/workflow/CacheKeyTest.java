package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.run.cli.TextTerminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the parts of a step's cache key other than its code and its arguments. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CacheKeyTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));
    private static final String RATE = "cache-key-test.rate";
    private static final String OTHER = "cache-key-test.other";

    private static final class Settings {
        static int factor;
        static IntSupplier rule = () -> 0;
    }

    private Mobula mobula;

    @BeforeAll
    void connect(@TempDir Path home) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home));
    }

    @AfterAll
    void close() {
        mobula.close();
        System.clearProperty(RATE);
        System.clearProperty(OTHER);
    }

    private Run<Object> finished(Workflow.Durable<Void, Object> code) {
        Run<Object> run = Workflows.on(mobula).start(Workflow.durable("job", code), null);
        var _ = run.result(Duration.ofMinutes(1));
        return run;
    }

    private static String mark(Run<?> run) {
        return run.steps().getLast().state() == StepStatus.State.CACHED ? " cached" : "";
    }

    /** The result of a cached task, and whether it comes from the cache. */
    private String run(Task<?> body) {
        Run<Object> run = finished((w, _) -> w.task("step").cache(DAY).run(body));
        return run.result() + mark(run);
    }

    @Test
    void aStaticFieldCountsByItsValue() {
        var results = new ArrayList<String>();
        for (int factor : List.of(2, 3, 2)) {
            Settings.factor = factor;
            results.add(run(() -> 10 * Settings.factor));
        }
        assertEquals(List.of("20", "30", "20 cached"), results);
    }

    @Test
    void aStaticLambdaThatCanChangeCountsByItsIdentityAndIsReported() {
        Task<Integer> body = () -> Settings.rule.getAsInt();
        Settings.rule = () -> 1;
        assertEquals(List.of("1", "1 cached"), List.of(run(body), run(body)));
        Settings.rule = () -> 2;
        Run<Object> run = finished((w, _) -> w.task("step").cache(DAY).run(body));
        assertEquals(2, run.result());

        var log = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(log), new PrintWriter(log), mobula);
        assertEquals(0, new RunsCommand().run(List.of("logs", run.id()), terminal));
        assertTrue(log.toString().contains("reuses results only within one process"), log.toString());
    }

    @Test
    void onlyTheSystemPropertyThatAStepNamesCounts() {
        Task<String> body = () -> System.getProperty(RATE);
        System.setProperty(RATE, "1");
        assertEquals("1", run(body));
        System.setProperty(OTHER, "changed");
        assertEquals("1 cached", run(body));
        System.setProperty(RATE, "2");
        assertEquals("2", run(body));
    }

    @Test
    void aResultIsNotKeptIfItsFileHasGoneMeanwhile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("input.txt");
        for (int i = 0; i < 2; i++) {
            Files.writeString(file, "text");
            Run<Object> run =
                    finished((w, _) -> w.task("take").cache(DAY).readsFile(file).run(() -> Files.deleteIfExists(file)));
            assertEquals("true", run.result() + mark(run));
        }
    }

    @Test
    void theOrderOfAMapCountsIfTheStepWritesItIntoAnArtifact(@TempDir Path folder) {
        ArtifactStore store = ArtifactStore.folder(folder);
        var small = new HashMap<>(Map.of(17, 1, 2, 2));
        var roomy = new HashMap<Integer, Integer>(4096);
        roomy.putAll(small);
        var results = new ArrayList<String>();
        for (Map<Integer, Integer> map : List.of(small, roomy, small))
            results.add(run(() -> {
                var _ = store.write("values", out -> {
                    for (int value : map.values()) out.write(value);
                });
                return map.size();
            }));
        assertEquals(List.of("2", "2", "2 cached"), results);
    }

    @Test
    void aSharedResultIsAMissIfItsArtifactHasGone(@TempDir Path folder, @TempDir Path otherHome) throws IOException {
        Path artifacts = folder.resolve("artifacts");
        ArtifactStore store = ArtifactStore.folder(artifacts);
        Workflow<Void, String> workflow = Workflow.<Void, String>durable(
                        "sharing",
                        (w, _) -> w.task("fit")
                                .cache(DAY)
                                .run(() -> store.write("model", out -> out.write(7))
                                        .sha256()))
                .catalog(Catalog.at(folder.toString()).store("shared").shareCache());
        Path model = artifacts.resolve(
                store.artifacts().key(Workflows.on(mobula).start(workflow, null).result()));
        Files.delete(model);

        try (Mobula other = Mobula.connect(ConnectOptions.embedded().withDirectory(otherHome))) {
            var _ = Workflows.on(other).start(workflow, null).result();
        }

        assertArrayEquals(new byte[] {7}, Files.readAllBytes(model));
    }
}
