package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.record.DryStart;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.Asset;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Refresh;
import io.mobula.workflow.Refreshes;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The answers of {@code --dry-run}. The same command without that option is the reference: its steps write a log. */
@Timeout(180)
class DryRunsTest extends FileTests {
    private static final String JOB = """
            name: job
            defaults: {retry: 0}
            steps:
              load: {shell: 'echo load >>LOG; echo 1'}
              side: {shell: 'echo side >>LOG'}
              fit: {shell: 'echo fit >>LOG; false', after: [load, side]}
              mail: {shell: 'echo mail >>LOG', after: fit}
            """;
    private static final String FIXED = JOB.replace("false", "true");

    private Mobula mobula;

    private record Lines(PrintWriter out, PrintWriter err, Mobula mobula) implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> rows) {}
    }

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private String withLog(String text) {
        return text.replace("LOG", '"' + folder.resolve("log").toString() + '"');
    }

    private Printed run(String file, String... options) {
        write("log", "");
        return runOrRetry(() -> mobula, write("w.yaml", withLog(file)), options);
    }

    private String runs(String... arguments) {
        write("log", "");
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(0, new RunsCommand().run(List.of(arguments), new Lines(out, out, mobula)));
        return text.toString();
    }

    private List<String> log() throws IOException {
        return Files.readAllLines(folder.resolve("log")).stream().sorted().toList();
    }

    /** Opens a new session, so that no write of an earlier run is under way. */
    private void assertAnswer(String expected, Supplier<String> dryRun) throws IOException {
        close();
        connect();
        List<String> before = streams();
        assertEquals(expected, dryRun.get());
        assertEquals(List.of(), log());
        assertEquals(before, streams());
    }

    private List<String> streams() {
        return RecordJournal.of(RunStorage.of(mobula)).listAll("").stream()
                .map(stream -> stream.name() + " " + stream.version())
                .toList();
    }

    @Test
    void aRetryNamesTheStepsThatItKeepsAndRepeats() throws IOException {
        assertEquals(1, run(JOB).exitCode());
        String edited = FIXED.replace("echo 1", "echo 2");
        assertAnswer("""
                A retry of run job-1 would:
                  load: keep its result, although its code, files, settings or variables have changed
                  side: keep its result
                  fit: run: it has failed; its code, files, settings or variables have changed
                  mail: run if it is reached
                """, () -> run(edited, "retry", "job-1", "--dry-run").out());
        assertEquals(0, run(edited, "retry", "job-1").exitCode());
        assertEquals(List.of("fit", "mail"), log());
    }

    @Test
    void aRetryAndAReplayFromAStepLeaveTheStepsBesideIt() throws IOException {
        run(FIXED);
        String steps = """
                  load: run: you ask for it
                  side: keep its result
                  fit: run if it is reached
                  mail: run if it is reached
                """;
        assertAnswer(
                "A retry of run job-1 would:\n" + steps, () -> runs("retry", "job-1", "--from", "load", "--dry-run"));
        assertAnswer(
                "A replay of run job-1 would:\n" + steps,
                () -> runs("retry", "job-1", "--from", "load", "--new-run", "--dry-run"));
        run(FIXED, "retry", "job-1", "--from", "load");
        assertEquals(List.of("fit", "load", "mail"), log());
    }

    @Test
    void aRetryThatWouldStopSaysSo() throws IOException {
        String file = JOB.replace("side >>LOG'", "side >>LOG', env: {X: '${{ steps.load }}'}");
        run(file);
        String other = file.replace("steps.load }}", "run.id }}");
        assertContains(
                "would stop with STEP_CODE_CHANGED",
                run(other, "retry", "job-1", "--dry-run").out());
        assertEquals(1, run(other, "retry", "job-1").exitCode());
        assertEquals(List.of(), log());
    }

    @Test
    void aNewRunPassesTheStepsThatAreCached() throws IOException {
        String file = """
                name: job
                defaults: {cache: 1d}
                steps:
                  load: {shell: 'echo load >>LOG; echo 1', produces: rows}
                  each:
                    for-each: [a, b]
                    steps: {one: {shell: 'echo $I $N >>LOG', env: {I: '${{ item }}', N: '${{ steps.load }}'}}}
                """;
        run(file);
        assertContains("It would succeed", run(file, "--dry-run").out());
        String more = file.replace("[a, b]", "[a, b, c]");
        assertAnswer("""
                A new run of job would:
                  load: take its result from the cache
                  each[0]/one, each[1]/one: take its result from the cache
                  each[2]/one: run: a new run runs every step; cache miss: no earlier result is known
                """, () -> run(more, "--dry-run").out());
        run(more);
        assertEquals(List.of("c 1"), log());
    }

    @Test
    void aMissHasOneReasonInTheAnswerAndInTheRun() throws IOException {
        String file = """
                name: job
                inputs: {rate: {type: integer, default: 1}}
                steps:
                  fit: {command: [echo, '${{ input.rate }}'], cache: 1d}
                """;
        run(file);
        String other = file.replace("default: 1", "default: 2");
        String why = "cache miss: the value of input.rate has changed\n";
        assertAnswer(
                "A new run of job would:\n  fit: run: a new run runs every step; " + why,
                () -> run(other, "--dry-run").out());
        assertContains("fit started; " + why, run(other).toString());
        assertAnswer(
                """
                A new run of job would:
                  fit: run: a new run runs every step; cache miss: its code, files, settings or variables have changed
                """, () -> run(other.replace("echo", "printf"), "--dry-run").out());
    }

    @Test
    void everyItemOfAMapIsNamed() throws IOException {
        String file = """
                name: job
                steps:
                  each:
                    for-each: [a, b, c]
                    concurrency: 3
                    steps: {one: {shell: 'echo $I >>LOG; test $I != a', env: {I: '${{ item }}'}, retry: 0}}
                """;
        String serial = file.replace("concurrency: 3", "concurrency: 1");
        run(serial);
        assertAnswer("""
                A new run of job would:
                  each[0]/one, each[1]/one, each[2]/one: run: a new run runs every step
                """, () -> run(file, "--dry-run").out());
        assertAnswer("""
                A retry of run job-1 would:
                  each[0]/one: run: it has failed
                  each[1], each[2]: run if it is reached
                """, () -> run(serial, "retry", "job-1", "--dry-run").out());
    }

    @Test
    void aStartOfARegisteredWorkflowNamesItsStepsOrTheRunWithItsKey() throws IOException {
        Workflows workflows = Workflows.on(mobula);
        workflows.register(load(withLog(FIXED)));
        assertContains(
                "A new run of job would:\n  load: run: a new run runs every step", runs("start", "job", "--dry-run"));
        assertEquals(List.of(), workflows.list());
        assertEquals(List.of(), log());

        runs("start", "job", "--key", "k");
        var _ = workflows.find("job-1").orElseThrow().result();
        assertEquals(
                "Nothing would run: run job-1 has this key already.\n",
                runs("start", "job", "--key", "k", "--dry-run"));
    }

    @Test
    void aKeyWhoseRunHasEndedRunsNothing() throws IOException {
        run(FIXED, "--key", "k");
        assertAnswer(
                "Nothing would run: run job-1 has ended.\n",
                () -> run(JOB, "--key", "k", "--dry-run").out());
    }

    @Test
    void aProgramLearnsOfItsRegistrationAndItsRefreshAndMayStoreNothing() throws InterruptedException {
        String file = "{name: job, steps: {load: {shell: echo 1, produces: rows}}}";
        Workflows workflows = Workflows.on(mobula);
        workflows.register(load(file));
        assertEquals(
                List.of("  rows: make: it is missing"),
                DryStart.of(Optional.empty(), () -> Refreshes.on(mobula).start(Refresh.of("rows")))
                        .subList(1, 2));
        Assets.on(mobula).refresh("rows");

        assertEquals(List.of(), DryStart.of(Optional.empty(), () -> workflows.register(load(file))));
        assertContains(
                "! asset rows becomes stale",
                DryStart.of(Optional.empty(), () -> workflows.register(load(file.replace('1', '2'))))
                        .getLast());
        assertThrows(
                IllegalStateException.class,
                () -> DryStart.of(Optional.empty(), () -> Assets.on(mobula).record(Asset.named("raw"))));
        assertEquals(Optional.of(1), workflows.versions("job").current());
        assertEquals(Optional.empty(), Assets.on(mobula).find("raw"));
    }

    @Test
    void aNewRunRunsAStepWhoseAssetIsFresh() {
        String file = """
                name: job
                steps:
                  load: {shell: 'echo load >>LOG', produces: rows}
                """;
        run(file);

        assertContains(
                "load: run: a new run runs every step", run(file, "--dry-run").out());
        assertContains(
                "load: run: it is in the slice",
                run(file, "--only", "rows", "--dry-run").out());
    }
}
