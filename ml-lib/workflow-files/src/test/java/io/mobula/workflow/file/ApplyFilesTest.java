package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.run.RegisteredWorkflows;
import io.mobula.run.RunClient;
import io.mobula.run.log.Registration;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code mobula apply} with files. */
class ApplyFilesTest extends FolderTests {
    private Path flow(String path, String name) throws IOException {
        return put(path, "name: " + name + "\nsteps: {a: {value: 1}}\n");
    }

    private List<String> registered() {
        var _ = Workflows.on(mobula);
        return new RegisteredWorkflows(RunClient.of(mobula))
                .list().stream().map(Registration::workflow).sorted().toList();
    }

    @Test
    void onlyTheNamedFilesAreAppliedAlsoFromSeveralFolders() throws IOException {
        flow("a/one.yaml", "one");
        flow("a/other.yaml", "other");
        String line = " a/one.yaml " + flow("b/two.yaml", "two") + " --source team";

        assertContains("Plan: 2 to add", run(0, "plan" + line));
        assertEquals(List.of(), registered());
        assertContains("Applied: 2 added", run(0, "apply" + line));
        assertEquals(List.of("one", "two"), registered());
        assertEquals("No changes: 2 up to date.", run(0, "apply" + line).strip());
    }

    @Test
    void aFileHasTheSourceOfItsFolderAndLeavesTheOtherFilesAlone() throws IOException {
        put("a/mobula.yaml", "source: team");
        flow("a/one.yaml", "one");
        flow("a/sub/two.yaml", "two");

        assertContains("source team:\n  + workflow two", run(0, "apply a/sub/two.yaml"));
        assertContains("1 added, 0 changed, 0 removed, 1 up to date", run(0, "apply a --prune"));
        assertEquals("No changes: 1 up to date.", run(0, "plan a/one.yaml").strip());
        assertThrows(IllegalArgumentException.class, () -> run(2, "apply a/one.yaml --prune"));
        assertEquals(List.of("one", "two"), registered());
    }

    @Test
    void oneWrongFileStopsAll() throws IOException {
        flow("one.yaml", "one");

        assertContains("gone.yaml", run(2, "apply one.yaml " + folder.resolve("gone.yaml")));
        assertContains("notes.yaml", run(2, "apply one.yaml " + put("notes.yaml", "milk: 2")));
        assertThrows(IllegalArgumentException.class, () -> run(2, "apply one.yaml " + folder));
        assertEquals(List.of(), registered());
    }

    @Test
    void aFileReplacesWhatNoSourceOwnsOnlyIfItTakesOver() throws IOException {
        Path file = flow("one.yaml", "one");
        Workflows.on(mobula).register(WorkflowFile.load(file));
        put("one.yaml", "name: one\nsteps: {a: {value: 2}}\n");

        assertContains("--take-over", run(1, "apply one.yaml"));
        assertContains("1 changed", run(0, "apply one.yaml --take-over"));
        assertEquals("No changes: 1 up to date.", run(0, "apply one.yaml").strip());
    }

    @Test
    void aKeyKeepsItsSlice() throws IOException {
        put("one.yaml", "name: one\nsteps: {a: {command: [echo], produces: line}}\n");
        run(0, "apply one.yaml");

        assertContains("has started", runs("start one --key k --missing-assets"));
        assertContains("has this key already", runs("start one --key k --missing-assets"));
        assertContains(
                "another slice: missing",
                assertThrows(RegisteredWorkflows.Refusal.class, () -> runs("start one --key k"))
                        .getMessage());
    }

    private String runs(String line) {
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(
                0, new RunsCommand().run(List.of(line.split(" ", -1)), new Terminal(out, out, mobula, audit::add)));
        return text.toString();
    }
}
