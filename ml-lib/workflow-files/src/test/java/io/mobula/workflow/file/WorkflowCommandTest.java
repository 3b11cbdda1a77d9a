package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Signal;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The output and the refusals of {@code mobula workflow}. Each test has workflows with names of its own. */
class WorkflowCommandTest extends FileTests {
    private static Mobula mobula;

    @BeforeAll
    static void connect(@TempDir Path journal) {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(journal));
    }

    @AfterAll
    static void close() {
        mobula.close();
    }

    private static Printed workflow(int exitCode, Object... arguments) {
        Printed printed = command(() -> mobula, arguments);
        assertEquals(exitCode, printed.exitCode(), printed.err());
        return printed;
    }

    private static void assertRefused(String reason, Object... arguments) {
        assertContains(
                reason,
                assertThrows(IllegalArgumentException.class, () -> workflow(2, arguments))
                        .getMessage());
    }

    @Test
    void aDetachedRunKeepsItsVersionOfTheFile() {
        String text = "{name: detached, steps: {go: {signal: go}}, result: '%s ${{ steps.go }}'}";
        Path file = write("w.yaml", text.formatted("old"));
        assertEquals(
                "detached-1\n",
                workflow(0, "run", file, "--detach", "--key", "k").out());
        write("w.yaml", text.formatted("new"));
        Printed again = workflow(0, "run", file, "--detach", "--key", "k");
        assertEquals("detached-1\n", again.out());
        assertContains("Run detached-1 keeps its own version", again.err());
        var run = Workflows.on(mobula).find("detached-1").orElseThrow();
        run.send(Signal.of("go", Object.class), "answer");
        assertEquals("old answer", run.result());
    }

    @Test
    void binaryPartsOfAResultAreBase64() {
        Path file = write(
                "w.yaml",
                "{name: binary, steps: {a: {shell: printf '\\377\\376'}}, result: {all: ['${{ steps.a }}', text]}}");
        assertEquals(
                "{\"all\":[{\"base64\":\"//4=\"},\"text\"]}\n",
                workflow(0, "run", file).out());
    }

    @Test
    void aMaskedResultHasItsOwnExitCode() {
        mobula.secrets().set("word", "a-word-of-the-command-test");
        Path file = write("w.yaml", "{name: masked, steps: {a: {shell: echo \"is $W\", secrets: {W: word}}}}");
        assertEquals("is ***\n", workflow(3, "run", file).out());
        assertEquals(
                "is a-word-of-the-command-test\n",
                workflow(0, "run", file, "--show-secrets").out());
    }

    @Test
    void aRollbackWarnsOfTheTriggersWhoseInputNoLongerFits() {
        workflow(0, "apply", write("w.yaml", "{name: rolled, inputs: {old: text}, steps: {a: {value: 1}}}"));
        assertRefused("has no version before the current one", "diff", "rolled");
        workflow(0, "apply", write("w.yaml", """
                name: rolled
                inputs: {new: text}
                triggers: {yearly: {cron: "@yearly", start-paused: true, input: {new: a}}}
                steps: {a: {value: 1}}
                """));
        assertContains(
                "the runs of trigger rolled.yearly will fail",
                workflow(0, "rollback", "rolled", 1).err());
        JsonNode versions = JsonMapper.shared()
                .readTree(workflow(0, "versions", "rolled", "--json").out());
        assertEquals(
                List.of(1),
                versions.valueStream()
                        .filter(version -> version.get("current").asBoolean())
                        .map(version -> version.get("number").asInt())
                        .toList());
        assertFalse(workflow(0, "show", "rolled", 2).out().contains("(current)"));
        assertContains(": no changes.", workflow(0, "diff", "rolled", 2, 2).out());
        assertEquals("", workflow(0, "rollback", "rolled", 2).err());
    }

    @Test
    void argumentsThatContradictEachOtherChangeNothing() throws IOException {
        String text = "{name: refused, steps: {a: {value: 1}}}";
        Path file = write("w.yaml", text);
        assertRefused("--detach needs a cluster", "run", file, "--detach", "--local");
        assertRefused("whole milliseconds", "run", file, "--scheduled-for", "2026-03-01T00:00:00.0001Z");
        assertRefused("This file has no inputs", "run", file, "a=1");
        assertRefused("none.jar does not exist", "schema", folder.resolve("none.jar"));
        assertRefused("refused", "versions", "refused");
        assertFalse(Workflows.on(mobula).find("refused-1").isPresent());
    }
}
