package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A file whose only step is a sweep makes one run. */
@Timeout(300)
class OnlySweepStepTest extends FileTests {
    private static final String FILE = """
            name: job
            steps:
              s:
                sweep: {python: 'model:train', space: {w: {choice: [%s]}}, search: grid, maximize: score, concurrency: 1%s}
            %s
            result: model ${{ steps.s.config.w }}
            """;

    @TempDir
    private Path home;

    private Path log;
    private Mobula mobula;

    @BeforeEach
    void connect() {
        log = home.resolve("log");
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(home.resolve("mobula")));
        write("model.py", """
                import os, signal

                def train(config, trial):
                    with open("%s", "a") as file:
                        print(config["w"], file=file)
                    if config["w"] == 99 and not os.path.exists(held := "%s"):
                        open(held, "w").close()
                        signal.pause()
                    trial.report(score=config["w"])
                """.formatted(log, home.resolve("held")));
        write(".mobulaignore", "w.yaml\n");
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private Printed run(String text, String options) throws IOException {
        Files.writeString(log, "");
        return runOrRetry(
                () -> mobula, write("w.yaml", text), options.isEmpty() ? new String[0] : options.split(" ", 0));
    }

    private void assertRan(Printed printed, String best, String... trials) throws IOException {
        assertEquals(0, printed.exitCode(), printed::err);
        assertContains("model " + best, printed.out());
        assertEquals(List.of(trials), Files.readAllLines(log));
    }

    private List<String> ids() {
        return Workflows.on(mobula).list().stream().map(RunStatus::id).sorted().toList();
    }

    private String runs(Object... arguments) {
        return command(new RunsCommand(), () -> mobula, arguments).out();
    }

    @Test
    void theRunHasTheTrialsAndARetryNeverDiscardsThemUnasked() throws IOException {
        String retry = "retry job-1 --from s";
        assertRan(run(FILE.formatted("64, 96", "", ""), ""), "96", "64", "96");
        assertContains("2 of 2 trials have ended", runs("show", "job-1"));
        assertContains("(trial-01) completed", runs("logs", "job-1", "trial-01"));

        assertRan(run(FILE.formatted("64, 96, 97", "", ""), retry), "97", "97");
        String edited = FILE.formatted("32, 96, 97", "", "");
        assertContains(
                "would stop with SWEEP_CHANGED",
                run(edited, retry + " --dry-run").out());
        assertContains(
                "`mobula runs retry job-1 --if-changed repeat`",
                run(edited, retry).err());
        assertRan(run(edited, "retry job-1 --if-changed repeat"), "97", "32");
        assertEquals(List.of("job-1"), ids());

        assertRan(run(edited, ""), "97", "32", "96", "97");
        Workflows.on(mobula).find("job-1").orElseThrow().delete();
        assertEquals(List.of("job-2"), ids());
    }

    @Test
    void aCancelledSweepGivesItsBestTrialAndStaysInItsRunWhenTheFileGrows() throws Exception {
        try (var changes = home.getFileSystem().newWatchService()) {
            home.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            Run<Object> run = Workflows.on(mobula).start(load(FILE.formatted("64, 99", "", "")), Map.of());
            while (!Files.exists(home.resolve("held"))) {
                var change = changes.take();
                change.pollEvents();
                change.reset();
            }
            run.cancel();
            assertThrows(WorkflowException.class, run::result);
        }
        assertRan(run(FILE.formatted("64, 99", ", budget: 1ms", "  more: {shell: 'true'}"), "retry job-1"), "64");
        assertEquals(List.of("job-1"), ids());
    }

    @Test
    void aSweepThatHasARunOfItsOwnContinuesThere() throws IOException {
        assertRan(run(FILE.formatted("64", "", "  more: {shell: 'true'}"), ""), "64", "64");
        assertRan(run(FILE.formatted("64, 96", "", ""), "retry job-1 --from s"), "96", "96");
        assertEquals(List.of("job-1", "sweep.s-1"), ids());
        assertContains("2 of 2 trials have ended", runs("show", "sweep.s-1"));
    }

    @Test
    void aFileThatAnotherOneCallsHasASweepOfItsOwn() throws IOException {
        write("inner.yaml", FILE.formatted("64", "", "").replace("job", "inner"));
        assertRan(run("{name: job, steps: {s: {workflow: inner.yaml}}, result: '${{ steps.s }}'}", ""), "64", "64");
        assertEquals(List.of("job-1", "sweep.s-1"), ids());
    }
}
