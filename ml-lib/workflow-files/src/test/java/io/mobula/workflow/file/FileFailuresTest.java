package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.file.expression.Data;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The keys {@code after-failure} and {@code drop-skipped}, and the name {@code outcome}. */
class FileFailuresTest extends FileTests {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
    }

    @Test
    void aFailureEndsAWaitAndTheHandlersReadHowTheirBlocksHaveEnded() throws IOException {
        Path log = folder.resolve("log");
        var workflow = load("""
                name: job
                inputs: {log: text}
                after-failure: cancel
                steps:
                  first:
                    steps: {one: {value: 1}}
                    finally:
                      note: &note
                        shell: 'echo "$END" >> "$LOG"'
                        env: {END: "${{ outcome.state }} ${{ outcome.path }}", LOG: "${{ input.log }}"}
                  check: {assert: false, after: first}
                  wait: {sleep: 1d}
                finally:
                  last: *note
                """);
        try (Mobula mobula = connect()) {
            Run<Object> run = Workflows.on(mobula).start(workflow, Map.of("log", log.toString()));
            assertThrows(WorkflowException.class, () -> run.result(LIMIT));
        }
        assertEquals(List.of("succeeded ", "failed main/check"), Files.readAllLines(log));
    }

    @Test
    void skippedItemsAreNullOrDroppedAndAnItemMayBeCalledOutcome() {
        var workflow = load("""
                name: job
                steps:
                  kept:
                    for-each: [1, 2, 3]
                    steps: &odd {odd: {value: "${{ item }}", when: "${{ item != 2 }}"}}
                  dropped: {for-each: [1, 2, 3], drop-skipped: true, steps: *odd}
                  named:
                    for-each: [7]
                    as: outcome
                    steps:
                      block:
                        steps: {one: {value: 1}}
                        finally: {check: {assert: "${{ outcome == 7 }}"}}
                result: ["${{ steps.kept }}", "${{ steps.dropped }}"]
                """);
        try (Mobula mobula = connect()) {
            assertEquals(
                    "[[1,null,3],[1,3]]",
                    Data.json(Workflows.on(mobula).start(workflow, Map.of()).result(LIMIT)));
        }
    }

    @Test
    void noExpressionGetsAValueOfAStepThatIsMarkedAsDone() {
        var workflow = load("""
                name: job
                steps:
                  load: {shell: exit 1, retry: 0}
                  read: {value: "${{ steps.load }}"}
                  last: {value: end, after: read}
                result: ${{ steps.last }}
                """);
        try (Mobula mobula = connect()) {
            Run<Object> run = Workflows.on(mobula).start(workflow, Map.of());
            assertThrows(WorkflowException.class, () -> run.result(LIMIT));
            run.markDone("load", "by hand");
            assertContains(
                    "needs the result of step load",
                    assertThrows(WorkflowException.class, () -> run.result(LIMIT))
                            .toString());
            run.markDone("read", "not needed");
            assertEquals("end", run.result(LIMIT));
        }
    }

    @Test
    void theChoiceIsPartOfTheFingerprint() {
        String file = "name: job\nsteps:\n  each: {for-each: [1], steps: {a: {value: 1}}%s}\n";
        assertEquals(
                List.of("~ each: after-failure is added: stop"),
                load(file.formatted(", after-failure: stop"))
                        .fingerprint()
                        .changesFrom(load(file.formatted("")).fingerprint()));
    }

    @Test
    void wrongUsesAreMistakes() {
        String mistakes = mistakes(write("w.yaml", """
                name: job
                after-failure: stpo
                steps:
                  a: {command: [ls], after-failure: stop}
                  b: {value: "${{ outcome.state }}"}
                finally:
                  c: {value: "${{ outcome.stat }}"}
                """));
        assertContains("Did you mean \"stop\"", mistakes);
        assertContains("\"after-failure\" belongs to \"for-each\" or a block", mistakes);
        assertContains("\"outcome\" exists only within \"finally\"", mistakes);
        assertContains("Did you mean \"state\"", mistakes);
    }
}
