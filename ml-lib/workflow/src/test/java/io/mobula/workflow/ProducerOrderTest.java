package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With a catalog, a step waits for the producer of its input, although the graph has no link between them. */
class ProducerOrderTest {
    private static final Signal<String> GO = Signal.of("go", String.class);

    @TempDir
    private Path folder;

    private Mobula mobula;

    @BeforeEach
    void connect() throws IOException {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
        Files.writeString(folder.resolve("a.txt"), "old");
        Files.writeString(folder.resolve("b.txt"), "old");
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private <O> Run<O> start(Workflow<Void, O> workflow) {
        Catalog catalog = Catalog.at(folder.toString())
                .with("a", AssetLocation.of("a.txt"))
                .with("b", AssetLocation.of("b.txt"));
        return Workflows.on(mobula).start(workflow.catalog(catalog), null);
    }

    private static String read(String asset) throws IOException {
        return Files.readString(Catalog.input(asset).file());
    }

    private static String write(String asset, String text) throws IOException {
        Files.writeString(Catalog.output(asset).file(), text);
        return text;
    }

    private static Out<String> reader(Wiring w) {
        return w.task("read").reads("a").run(() -> read("a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReaderGetsTheDataOfItsRunInEitherOrderOfTheWiring(boolean isWiredFirst) throws Exception {
        Run<String> run = start(Workflow.define("shop", Void.class, (w, _) -> {
            Out<String> first = isWiredFirst ? w.block("report").run(() -> reader(w)) : null;
            w.block("load").run(() -> {
                Out<String> text = w.task("wait").signal(GO);
                return w.task("write").produces("a").run(() -> write("a", text.get()));
            });
            return first == null ? reader(w) : first;
        }));
        Trace.awaitStep(run, "load/wait", StepStatus.State.WAITING);

        run.send(GO, "new");

        assertEquals("new", run.result());
    }

    @Test
    void aReaderFailsWithItsProducerAndIsRepeatedWithIt() {
        Trace trace = Trace.in(folder);
        Run<String> run = start(Workflow.define("shop", Void.class, (w, _) -> {
            w.task("write")
                    .produces("a")
                    .retry(Retry.none())
                    .run(() -> write("a", "try " + trace.failTimes(1, "write")));
            return reader(w);
        }));
        assertThrows(WorkflowException.class, run::result);
        assertEquals(
                List.of("write"), run.steps().stream().map(StepStatus::path).toList());

        run.retry();
        assertEquals("try 2", run.result());

        run.retryFrom("write");
        assertEquals("try 3", run.result());
    }

    @Test
    void aReaderKeepsTheOldDataIfItsProducerIsSkippedOrComesAfterIt() {
        Run<String> run = start(Workflow.define("shop", Void.class, (w, _) -> {
            w.task("never").produces("a").when(() -> false).run(() -> write("a", "never"));
            Out<String> before = reader(w);
            w.task("write").produces("a").after(before).run(() -> write("a", "new"));
            return before;
        }));

        assertEquals("old", run.result());
    }

    @Test
    void ofTwoStepsThatReadEachOthersAssetsTheEarlierRunsFirst() {
        Run<String> run = start(Workflow.define("shop", Void.class, (w, _) -> {
            w.task("one").reads("b").produces("a").run(() -> write("a", read("b") + " one"));
            return w.task("two").reads("a").produces("b").run(() -> write("b", read("a") + " two"));
        }));

        assertEquals("old one two", run.result());
    }
}
