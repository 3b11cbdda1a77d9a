package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.DeciderControl;
import io.mobula.run.RunClient;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.exec.RunHooks;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which results the cache keeps when the decider changes, and in runs with a catalog. */
class CachedResultsTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private Mobula mobula;
    private Trace trace;

    @BeforeEach
    void connect() {
        mobula = connect("first");
        trace = Trace.in(folder);
    }

    private Mobula connect(String journal) {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve(journal)));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private static <O> O run(Mobula program, Workflow<Void, O> workflow) {
        return Workflows.on(program).start(workflow, null).result(LIMIT);
    }

    private Catalog sharingCatalog() {
        return Catalog.at(folder.toString()).store("store").shareCache();
    }

    /** Starts the workflow, and replaces the decider while a task holds at the word "work". */
    private <O> Run<O> startAndChangeDecider(Workflow<Void, O> workflow, Callable<?> meanwhile) throws Exception {
        Workflows workflows = Workflows.on(mobula);
        DeciderControl decider = RunClient.takeControl(mobula, InstantSource.system(), RunHooks.NONE);
        Run<O> run = workflows.start(workflow, null);
        trace.await("work");
        meanwhile.call();
        decider.restart();
        trace.note("go");
        return run;
    }

    @Test
    void aNewDeciderKeepsTheResultOfATaskThatItHasTakenOver() throws Exception {
        Trace effects = trace;
        Workflow<Void, Long> workflow =
                Workflow.durable("held", (w, _) -> w.task("work").cache(DAY).run(() -> effects.hold("work")));

        assertEquals(1, startAndChangeDecider(workflow, () -> "nothing").result(LIMIT));

        assertEquals(1, run(mobula, workflow));
    }

    @Test
    void aNewDeciderDoesNotKeepTheResultOfATaskThatMayHaveReadOtherFiles() throws Exception {
        Trace effects = trace;
        Path file = Files.writeString(folder.resolve("input.txt"), "earlier");
        Workflow<Void, String> workflow = Workflow.durable(
                "held",
                (w, _) -> w.task("work").cache(DAY).readsFile(file).run(() -> {
                    String text = Files.readString(file);
                    effects.hold("work");
                    return text;
                }));

        Run<String> first = startAndChangeDecider(workflow, () -> Files.writeString(file, "later"));

        assertEquals("earlier", first.result(LIMIT));
        assertEquals("later", run(mobula, workflow));
    }

    @Test
    void aHitFromTheSharedCacheStaysInTheJournal() throws IOException {
        Trace effects = trace;
        Workflow<Void, Long> workflow = Workflow.<Void, Long>durable(
                        "shared", (w, _) -> w.task("count").cache(DAY).run(() -> effects.note("count")))
                .catalog(sharingCatalog());
        assertEquals(1, run(mobula, workflow));

        try (Mobula other = connect("second")) {
            assertEquals(1, run(other, workflow));
            Files.move(folder.resolve("store"), folder.resolve("moved"));
            assertEquals(1, run(other, workflow));
        }
    }

    @Test
    void aMapSaysOnceWhyItSharesNothingAlsoAfterAnotherWarning() {
        Path undeclared = folder;
        Workflow<Void, List<String>> workflow = Workflow.durable(
                "large",
                (w, _) -> w.map(
                        "each",
                        List.of("a", "b"),
                        letter -> w.task("fill").cache(DAY).run(() -> undeclared + letter.repeat(1 << 20))));
        assertEquals(2, run(mobula, workflow.catalog(sharingCatalog())).size());

        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(0, new RunsCommand().run(List.of("logs", "large-1"), terminal), text::toString);
        List<String> warnings =
                text.toString().lines().filter(line -> line.contains("Warning")).toList();

        assertEquals(2, warnings.size(), text::toString);
        assertTrue(text.toString().contains("is cached and uses the path " + undeclared), text::toString);
        assertTrue(text.toString().contains("does not share its result, because its result is larger"), text::toString);
    }

    @Test
    void anotherLocationOfAnInputIsAnotherResult() throws IOException {
        Files.writeString(folder.resolve("orders.csv"), "a;b,c\n");
        Workflow<Void, String> workflow = Workflow.durable(
                "read",
                (w, _) -> w.task("name")
                        .cache(DAY)
                        .reads("orders")
                        .run(() -> Catalog.input("orders").file().getFileName().toString()));
        Files.copy(folder.resolve("orders.csv"), folder.resolve("copy.csv"), StandardCopyOption.COPY_ATTRIBUTES);

        for (String name : List.of("orders.csv", "copy.csv")) {
            Catalog catalog = Catalog.at(folder.toString()).with("orders", AssetLocation.of(name));
            assertEquals(name, run(mobula, workflow.catalog(catalog)));
        }
    }
}
