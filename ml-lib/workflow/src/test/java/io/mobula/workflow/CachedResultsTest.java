package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.cli.TextTerminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which results the cache keeps after a restart, and in runs with a catalog. */
class CachedResultsTest {
    private static final Cache DAY = Cache.forTime(Duration.ofDays(1));
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private Mobula mobula;
    private Trace trace;

    @BeforeEach
    void connect() throws IOException {
        mobula = connect("first");
        // Steps name the trace's folder. A journal inside it would count as the output of a slow step.
        trace = Trace.in(Files.createDirectories(folder.resolve("effects")));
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

    @Test
    void theKeyOfARepeatedAttemptHasTheFilesOfThatAttempt() throws Exception {
        Trace effects = trace;
        Path file = Files.writeString(folder.resolve("input.txt"), "earlier");
        Workflow<Void, String> workflow = Workflow.durable(
                "read",
                (w, _) -> w.task("read").cache(DAY).readsFile(file).run(() -> {
                    String text = Files.readString(file);
                    effects.hold("read");
                    return text;
                }));
        var _ = Workflows.on(mobula).startOnce("key", workflow, null);
        trace.await("read");
        close();
        connect();
        Files.writeString(file, "later");
        trace.note("go");

        assertEquals(
                "later", Workflows.on(mobula).startOnce("key", workflow, null).result(LIMIT));
        assertEquals("later", run(mobula, workflow));
        assertEquals(2, trace.count("read"));
        Files.writeString(file, "earlier");
        assertEquals("earlier", run(mobula, workflow));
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
    void aMapSaysOnceWhyItSharesNothing() {
        Workflow<Void, List<String>> workflow = Workflow.durable(
                "large",
                (w, _) -> w.map(
                        "each",
                        List.of("a", "b"),
                        letter -> w.task("fill").cache(DAY).run(() -> letter.repeat(1 << 20))));
        assertEquals(2, run(mobula, workflow.catalog(sharingCatalog())).size());

        String text = logs(mobula, "large-1");
        List<String> warnings =
                text.lines().filter(line -> line.contains("Warning")).toList();

        assertEquals(1, warnings.size(), text);
        assertTrue(text.contains("does not share its result, because its result is larger"), text);
    }

    @Test
    void aSharedCacheThatCannotBeReadIsNamedOnceInTheLogOfTheStep() throws IOException {
        Workflow<Void, List<Integer>> workflow = Workflow.<Void, List<Integer>>durable(
                        "shared",
                        (w, _) -> w.map(
                                "each",
                                List.of(1, 2),
                                item -> w.task("copy").cache(DAY).run(() -> item)))
                .catalog(sharingCatalog());
        assertEquals(List.of(1, 2), run(mobula, workflow));
        try (Stream<Path> files = Files.walk(folder.resolve("store"))) {
            for (Path entry : files.filter(Files::isRegularFile).toList()) {
                if (!folder.relativize(entry).toString().contains("cache")) continue;
                Files.delete(entry);
                Files.createSymbolicLink(entry, entry);
            }
        }

        try (Mobula other = connect("second")) {
            assertEquals(List.of(1, 2), run(other, workflow));

            String text = logs(other, "shared-1", "each/copy");
            assertEquals(
                    1,
                    text.lines()
                            .filter(line -> line.contains("could not read the shared cache"))
                            .count(),
                    text);
        }
    }

    private static String logs(Mobula program, String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), program);
        List<String> words =
                Stream.concat(Stream.of("logs"), Stream.of(arguments)).toList();
        assertEquals(0, new RunsCommand().run(words, terminal), text::toString);
        return text.toString();
    }

    @Test
    void eachEnvironmentHasItsOwnResults() {
        Trace effects = trace;
        Workflow<Void, Long> workflow =
                Workflow.durable("counted", (w, _) -> w.task("count").cache(DAY).run(() -> effects.note("count")));
        Catalog test = Catalog.at(folder.resolve("test").toString());
        Catalog live = Catalog.at(folder.resolve("live").toString());

        assertEquals(1, run(mobula, workflow.catalog(test)));
        assertEquals(2, run(mobula, workflow.catalog(live)));
        assertEquals(1, run(mobula, workflow.catalog(test)));
    }
}
