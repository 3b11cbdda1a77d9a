package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Retries from a step {@code sweep} that has succeeded. */
@Timeout(300)
class RepeatedSweepStepTest extends FileTests {
    private static final String REPEAT = ", if-changed: repeat";

    @TempDir
    private Path home;

    private Path log;
    private Mobula mobula;

    @BeforeEach
    void connect() {
        log = home.resolve("log");
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home.resolve("mobula")));
        write("model.py", """
                def train(config, trial):
                    with open("%s", "a") as file:
                        print(config["w"], file=file)
                    assert config["w"] > 0 or open("%s").read()
                    trial.report(score=config["w"], checkpoint=f"model {config['w']}")

                def show(model):
                    return model
                """.formatted(log, home.resolve("server")));
        write(".mobulaignore", "w.yaml\n");
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private Printed run(String choices, String keys, String options) throws IOException {
        Files.writeString(log, "");
        Path file = write("w.yaml", """
                name: job
                steps:
                  load: {shell: 'true'}
                  s:
                    after: load
                    sweep: {python: 'model:train', space: {w: {choice: [%s]}}, search: grid, maximize: score%s}
                  show: {python: 'model:show', with: {model: '${{ steps.s.checkpoint }}'}}
                result: ${{ steps.show }}
                """.formatted(choices, keys));
        return runOrRetry(() -> mobula, file, options.isEmpty() ? new String[0] : options.split(" ", 0));
    }

    private void assertRan(Printed printed, String best, String... trials) throws IOException {
        assertEquals(0, printed.exitCode(), printed::err);
        assertContains("model " + best, printed.out());
        assertEquals(List.of(trials), Files.readAllLines(log).stream().sorted().toList());
    }

    @Test
    void theChoiceOfTheFileRepeatsOnlyTheAffectedTrials() throws IOException {
        String retry = "retry job-1 --from s";
        assertRan(run("64, 96", REPEAT, ""), "96", "64", "96");
        assertContains(
                "Sweep s would discard 1 of 2 saved trials",
                run("32, 96", REPEAT, retry + " --dry-run").out());
        assertRan(run("32, 96", REPEAT, retry), "96", "32");
        assertRan(run("32, 96", REPEAT, retry), "96");
        assertRan(run("16, 96", REPEAT, retry), "96", "16");
        assertEquals(2, Workflows.on(mobula).list().size());

        assertRan(run("16, 96", REPEAT, retry + " --if-changed stop"), "96", "16", "96");
        // The step before may have written data that the trials find by themselves.
        assertRan(run("16, 96", REPEAT, "retry job-1 --from load"), "96", "16", "96");

        Workflows.on(mobula).find("job-1").orElseThrow().delete();
        assertEquals(List.of(), Workflows.on(mobula).list());
    }

    @Test
    void theChoiceOfTheCommandHoldsForOneRetry() throws IOException {
        String retry = "retry job-1 --from s";
        assertRan(run("64, 96", "", ""), "96", "64", "96");
        assertContains(
                "--from starts a new sweep. To keep the unaffected trials of sweep.s-1, retry with `--from s --if-changed repeat`",
                run("32, 96", "", retry + " --dry-run").out());
        assertContains(
                "Sweep s would discard 1 of 2 saved trials",
                run("32, 96", "", retry + " --if-changed repeat --dry-run").out());
        assertRan(run("32, 96", "", retry + " --if-changed repeat"), "96", "32");
        assertRan(run("32, 96, 99", "", retry + " --if-changed keep"), "99", "99");

        assertThrows(RuntimeException.class, () -> run("32, 96", "", "retry job-1 --from typo --if-changed repeat"));
        assertRan(run("32, 96", "", retry), "96", "32", "96");
    }

    @Test
    void aRetryRunsOnlyTheFailedTrialsAgain() throws IOException {
        String retry = "retry job-1 --from s";
        assertRan(run("0, 64", "", ""), "64", "0", "64");
        assertContains(
                "It would keep 1 finished trials, and run up to 1",
                run("0, 64", ", retry-failed: true", retry + " --dry-run").out());
        Files.writeString(home.resolve("server"), "is back");
        assertRan(run("0, 64", ", retry-failed: true", retry), "64", "0");
        assertRan(run("0, 64", ", retry-failed: true", retry), "64");
    }

    @Test
    void aSweepThatHasGivenUpRunsAllTrialsInARetryWithoutTheRule() throws IOException {
        Printed failed = run("-1, -2, -3, 64", ", concurrency: 1, give-up-after: 2", "");
        assertContains("its first 2 trials failed alike: FileNotFoundError", failed.err());
        assertRan(run("-1, -2, -3, 64", ", give-up-after: never", "retry job-1"), "64", "-1", "-2", "-3", "64");
        assertContains(
                "give-up-after must be 1 or more, or the word never",
                run("1", ", give-up-after: 0", "").err());
    }

    @Test
    void theOptionNeedsAChoice() {

        assertContains("takes stop, keep or repeat", refusal("retry job-1 --if-changed x"));
    }

    private String refusal(String options) {
        return assertThrows(IllegalArgumentException.class, () -> run("1", "", options))
                .toString();
    }
}
