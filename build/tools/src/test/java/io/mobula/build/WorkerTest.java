package io.mobula.build;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Specimens} in real JVMs. No way to fail may look like success. */
@EnabledIf(value = "hasClassPaths", disabledReason = "run it with ./mobula test")
class WorkerTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    static boolean hasClassPaths() {
        return Files.exists(Path.of("target/test.classpath"));
    }

    private static Check specimen(String methods) {
        return Check.Tests.usual(new TestClass("build/tools", Specimens.class.getName(), ""), List.of())
                .only(methods);
    }

    private Results run(Results.Missing missing, Check... checks) throws IOException {
        var results = new Results(folder, checks.length, missing, new PrintStream(printed, true, UTF_8));
        var queue = new CheckQueue(List.of(checks), new Times(Map.of()));
        Worker.runAll(queue, 1, new TestCommands(Outside.CHECKOUT, List.of()), results);
        results.printSummary();
        return results;
    }

    private Set<String> passed() throws IOException {
        return Times.read(Results.passedIn(folder)).byName().keySet();
    }

    private void assertPrinted(String... texts) {
        for (String text : texts) assertTrue(printed.toString(UTF_8).contains(text), () -> printed.toString(UTF_8));
    }

    @Test
    void eachFailureIsReportedAndTheOtherChecksGoOn() throws IOException {
        Check passing = specimen("pass*");
        Check linter = Samples.program("linter", "echo line 3 is wrong; exit 4");
        assertTrue(run(Results.Missing.FAILS, specimen("exits"), specimen("fails+lacksAProgram"), passing, linter)
                .haveFailure());
        assertPrinted(
                "The JVM of the tests has ended with the exit code 0.",
                "expected: <1> but was: <2>",
                "needs weed",
                "To run it alone: ./mobula test Specimens",
                "line 3 is wrong",
                "1 passed, 4 failed, 0 skipped");
        assertEquals(Set.of(passing.name()), passed());
    }

    @Test
    void outsideCiAMissingProgramSkipsItsTestsWhichThenHaveNotPassed() throws IOException {
        assertFalse(run(Results.Missing.SKIPS, specimen("lacksAProgram")).haveFailure());
        assertPrinted("Skipped: ", "needs weed", "0 passed, 0 failed, 1 skipped");
        assertEquals(Set.of(), passed());
    }

    @Test
    void aStoppedRunRepeatsItsFailuresAndSaysHowToContinue() {
        var results = new Results(folder, 3, Results.Missing.FAILS, new PrintStream(printed, true, UTF_8));
        results.begin(specimen("fails"));
        results.end(specimen("fails"), Outcome.failure("a wrong sum"));
        printed.reset();

        results.printSummaryIfStopped();
        assertPrinted("a wrong sum", "Stopped after 1 of 3 checks. To continue, add: --resume");
    }

    @Test
    void aHungProcessIsKilled() {
        Process process = Command.of("sleep", 600).startWithLog(folder.resolve("log"));
        try (var watchdog = new Watchdog(process, Duration.ZERO)) {
            assertEquals("was killed after 0 s.", watchdog.describeEnd());
        }
    }
}
