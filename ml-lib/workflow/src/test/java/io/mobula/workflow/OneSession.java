package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.cli.TextTerminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** One embedded session for all tests of a class. Each test uses names of its own for workflows and assets. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OneSession {
    Mobula mobula;
    Workflows workflows;
    Assets assets;

    @BeforeAll
    void connect(@TempDir Path folder) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
        workflows = Workflows.on(mobula);
        assets = Assets.on(mobula);
    }

    @AfterAll
    void close() {
        mobula.close();
    }

    /** Returns the output, in which bars separate the cells of a table. */
    String call(CommandProvider command, int exitCode, List<String> words) {
        var text = new StringWriter();
        int actual = command.run(words, new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula));
        assertEquals(exitCode, actual, text::toString);
        return text.toString();
    }

    static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    static void assertRefused(String expected, Executable request) {
        assertContains(
                expected, assertThrows(IllegalArgumentException.class, request).getMessage());
    }

    static String failure(Run<?> run) {
        return assertThrows(WorkflowException.class, run::result).getMessage();
    }
}
