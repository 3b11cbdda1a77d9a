package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.run.RunClient;
import io.mobula.run.cli.TextTerminal;
import io.mobula.run.log.Streams;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Continues, retries and cancels the runs of files without a cluster. Each command has its own session. */
class ContinuedRunsTest extends FileTests {
    private static final String WAITING = """
            name: job
            inputs: {day: text}
            steps:
              lock: {shell: echo v1}
              approve: {after: [lock], signal: approve}
            result: ${{ input.day }} ${{ steps.lock }}
            finally:
              unlock: {shell: echo unlocked}
            """;

    private Path file;

    @BeforeEach
    void writeFile() {
        file = write("w.yaml", WAITING);
    }

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("mobula")));
    }

    /** Leaves job-1, with the key k, waiting for its signal. */
    private void interruptRun() throws Exception {
        try (Mobula mobula = connect()) {
            startAndWait(mobula);
        }
    }

    private void startAndWait(Mobula mobula) throws Exception {
        Workflows.on(mobula).startOnce("k", WorkflowFile.load(file), Map.of("day", "monday"));
        var store = RunClient.of(mobula).store();
        String events = Streams.EVENTS.of("job-1");
        while (true) {
            long version = store.journal().version(events);
            if (store.stepsInOrder("job-1").stream()
                    .anyMatch(step -> step.path().equals("main/approve"))) return;
            store.journal().changed(events, version).get(1, TimeUnit.MINUTES);
        }
    }

    private Printed continueRun(int exitCode) {
        try (Mobula mobula = connect()) {
            Printed printed = command(
                    new RunsCommand(), () -> mobula, "retry", "job-1", "--file", file, "--unless-ended", "--local");
            assertEquals(exitCode, printed.exitCode(), printed.err());
            return printed;
        }
    }

    private Printed run(int exitCode, String... options) {
        try (Mobula mobula = connect()) {
            Printed printed = runOrRetry(() -> mobula, file, options);
            assertEquals(exitCode, printed.exitCode(), printed.err());
            return printed;
        }
    }

    private String runs(String... arguments) {
        try (Mobula mobula = connect()) {
            return runs(mobula, arguments);
        }
    }

    private static String runs(Mobula mobula, String... arguments) {
        var text = new StringWriter();
        var terminal = new TextTerminal(new PrintWriter(text), new PrintWriter(text), mobula);
        assertEquals(0, new RunsCommand().run(List.of(arguments), terminal));
        return text.toString();
    }

    private static void assertRefused(String part, Runnable command) {
        assertContains(
                part, assertThrows(IllegalArgumentException.class, command::run).getMessage());
    }

    @Test
    void aRetryNamesTheChangedStepsWhoseResultsItKeeps() {
        String text = """
                name: job
                vars: {rate: %d}
                steps:
                  a: {command: [echo, "${{ vars.rate }}"]}
                  b: {assert: "${{ vars.rate == 20 }}", after: a}
                """;
        write("w.yaml", text.formatted(10));
        run(1);
        write("w.yaml", text.formatted(20));
        String kept = "Step a has changed, and keeps the result of its earlier version";
        assertContains(kept, run(0, "retry", "job-1").err());
        assertContains(kept, runs("show", "job-1"));
        assertContains("the retry keeps its old result", runs("logs", "job-1"));
        assertFalse(run(0, "retry", "job-1", "--from", "a").err().contains(kept));
    }

    @Test
    void theAdviceForAChangedStepOfAMapNamesTheMap() {
        String text = """
                name: job
                vars: {rate: %d}
                steps:
                  m: {for-each: [1], steps: {a: {command: [echo, "${{ vars.rate }}"]}}}
                  b: {assert: "${{ vars.rate == 20 }}", after: m}
                """;
        write("w.yaml", text.formatted(10));
        run(1);
        write("w.yaml", text.formatted(20));
        String advice = run(0, "retry", "job-1").err();
        assertContains("Step m/a has changed", advice);
        assertContains("retry with --from m.", advice);
        assertFalse(run(0, "retry", "job-1", "--from", "m").err().contains("has changed, and keeps"));
    }

    @Test
    void anInterruptedRunContinuesByItsIdAndSaysWhatItWaitedFor() throws Exception {
        interruptRun();
        String command = "`mobula runs retry job-1 --file PATH/TO/w.yaml --unless-ended --local`";
        assertContains(command, runs());
        assertRefused("has not ended", () -> run(2, "retry", "job-1", "--from", "main/lock"));
        assertRefused(command, () -> runs("upgrade", "job-1"));
        assertRefused("no signal 'aprove'. Its file waits for approve", () -> runs("signal", "job-1", "aprove", "1"));
        assertFalse(runs("show", "job-1").contains("a signal is stored"));
        assertContains(
                "--unless-ended --local` takes up",
                run(1, "{\"day\": \"x\"}", "--key", "k").err());
        assertContains(command, runs("signal", "job-1", "approve", "true"));
        Printed printed = continueRun(0);
        assertEquals("monday v1", printed.out().strip());
        assertContains("  (earlier) main/approve waits for", printed.err());
        assertFalse(printed.err().contains("main/lock"), printed.err());
        assertContains("\n  main/approve succeeded", printed.err());
        assertFalse(printed.err().contains("has changed"), printed.err());
    }

    @Test
    void aRetryWithTheFileContinuesAnInterruptedRun() throws Exception {
        interruptRun();
        runs("signal", "job-1", "approve", "true");
        assertRefused("has not ended", () -> runs("retry", "job-1", "--file=" + file, "--from=main/lock"));
        assertContains("monday v1", runs("retry", "job-1", "--file=" + file));
        assertFalse(runs("show", "job-1").contains("Retried"));
    }

    @Test
    void anInterruptedRunIsCancelledWithItsCleanupEvenAfterAnEdit() throws Exception {
        interruptRun();
        assertContains("--unless-ended", runs("cancel", "job-1"));
        write("w.yaml", WAITING.replace("v1", "v2"));
        String err = continueRun(1).err();
        assertContains("| unlocked", err);
        assertContains("Run job-1 was cancelled.", err);
        assertContains("had already been cancelled at", continueRun(1).err());
    }

    @Test
    void anOldOutcomeIsNamedAsOldAndARetryUsesTheFixedFile() {
        write("w.yaml", "name: job\nsteps: {a: {shell: exit 3, retry: 0}}");
        assertContains(
                "runs retry job-1 --file " + file + " --local`",
                run(1, "--key", "k").err());
        assertContains("`mobula runs logs job-1 a --local`", runs("show", "job-1"));
        assertRefused("runs retry job-1 --file PATH/TO/w.yaml --local`", () -> runs("retry", "job-1", "--latest"));
        write("w.yaml", "name: job\nsteps: {a: {shell: echo fixed}}");
        String old = run(1, "--key", "k").err();
        assertContains("Nothing has run: run job-1 had already failed at", old);
        assertContains("with another version of the file", old);
        assertFalse(old.contains("a started"), old);
        assertEquals("fixed", run(0, "retry", "job-1").out().strip());
        assertContains("has replaced the code", runs("show", "job-1"));
        assertFalse(run(0, "--key", "k").err().contains("another version"));

        write("w.yaml", "name: job\nsteps: {a: {shell: echo again}}");
        Printed repeated = run(1, "--key", "k");
        assertEquals("", repeated.out().strip());
        assertContains("with another version of the file", repeated.err());
        assertRefused("`--from STEP`", () -> run(2, "retry", "job-1"));
        assertEquals("again", run(0, "retry", "job-1", "--from", "a").out().strip());
    }

    @Test
    void theHintsAfterAFailureWorkAsPrintedAndNothingIsShownTwice() {
        write("mobula.yaml", "{source: shop, environments: {dev: {}}}");
        String text = """
                name: job
                steps:
                  first: {shell: echo old output}
                  m:
                    after: first
                    for-each: [1]
                    steps:
                      a: {command: [sh, -c, "%s"], retry: 0}
                """;
        write("w.yaml", text.formatted("(echo 'Traceback (most recent call last):'; echo KeyError) >&2; exit 3"));
        String failed = run(1, "--env", "dev").err();
        assertContains("m[0]/a failed: sh ended with exit code 3.\n", failed);
        assertContains("\n  | KeyError", failed);
        assertContains("`mobula runs logs job-1 'm[0]/a' --local`", failed);
        assertContains("runs retry job-1 --file " + file + " --env dev --local`", failed);
        String log = runs("logs", "job-1", "m[0]/a");
        assertEquals(1, log.lines().filter(line -> line.contains("KeyError")).count(), log);
        assertEquals("(m[0]/a) sh ended with exit code 3.", log.lines().toList().getLast());

        write("w.yaml", text.formatted("echo new output"));
        String retried = runs("retry", "job-1", "--file", file.toString(), "--env", "dev");
        assertContains("m[0]/a | new output", retried);
        assertFalse(retried.contains("| old output") || retried.contains("KeyError"), retried);
    }

    @Test
    void anUpgradeSaysWhetherTheCodeIsNewAndItsRefusalNamesCommands() throws Exception {
        try (Mobula mobula = connect()) {
            startAndWait(mobula);
            command(() -> mobula, "apply", write("w.yaml", WAITING.replace("v1", "v2")));
            String refusal = assertThrows(WorkflowException.class, () -> runs(mobula, "upgrade", "job-1"))
                    .getMessage();
            assertContains("`mobula runs retry job-1 --latest --local`", refusal);
            assertFalse(refusal.contains("w.patched"), refusal);
            command(() -> mobula, "apply", write("w.yaml", WAITING.replace("unlocked", "free")));
            assertContains("continues with the new code", runs(mobula, "upgrade", "job-1"));
            assertContains("had this code already", runs(mobula, "upgrade", "job-1"));
            assertContains("has replaced the code", runs(mobula, "show", "job-1"));
        }
    }

    @ParameterizedTest
    @CsvSource({"retry job-1, v1", "retry job-1 --keep main/lock, v1", "retry job-1 --from main/lock, v2"})
    void aChangedFinishedStepStopsTheRunWithItsChoices(String choice, String version) throws Exception {
        interruptRun();
        write("w.yaml", WAITING.replace("v1", "v2"));
        runs("signal", "job-1", "approve", "true");
        String err = continueRun(1).err();
        assertContains("without its on-failure and finally steps. [STEP_CODE_CHANGED]", err);
        assertContains("`--from main/lock`", err);
        Printed retried = run(0, choice.split(" ", 0));
        assertEquals("monday " + version, retried.out().strip());
        assertContains("| unlocked", retried.err());
    }

    @ParameterizedTest
    @CsvSource({
        "--kye b, Unknown argument: '--kye'",
        "{} --kye b, Unknown argument: '--kye'",
        "day=1, with one like '{",
        "retry job-9, has no run 'job-9'",
        "retry a --from b --keep b, either",
        "{\"day\":\"monday\"} --from nowhere, cannot begin"
    })
    void wrongArgumentsAreNamed(String line, String expected) {
        assertRefused(expected, () -> run(2, line.split(" ", 0)));
    }
}
