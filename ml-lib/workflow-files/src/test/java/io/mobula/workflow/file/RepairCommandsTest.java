package io.mobula.workflow.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.command.CommandProvider;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.AssetsCommand;
import io.mobula.workflow.RunsCommand;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code mobula preview} and {@code mobula runs retry}. The steps write a log, which shows what has really run. */
@Timeout(180)
class RepairCommandsTest extends FileTests {
    private static final String FAILING = """
            name: job
            steps:
              load: {shell: 'echo load >>LOG'}
              pay: {shell: 'echo pay >>LOG; false', after: load, at-most-once: true}
            """;
    private static final String ASSETS = """
            name: job
            steps:
              load: {shell: 'echo load >>LOG; echo 1', produces: rows}
              side: {shell: 'echo side >>LOG', produces: other}
            """;

    private Mobula mobula;

    private record Lines(PrintWriter out, PrintWriter err, Mobula mobula) implements CommandProvider.Terminal {
        @Override
        public void table(List<String> titles, List<List<String>> rows) {
            rows.forEach(row -> out.println(row.getFirst() + ": " + row.getLast()));
        }
    }

    @BeforeEach
    void connect() {
        mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder.resolve("home")));
    }

    @AfterEach
    void close() {
        mobula.close();
    }

    private void edit(String text) {
        write("w.yaml", text.replace("LOG", '"' + folder.resolve("log").toString() + '"'));
    }

    private String call(int exitCode, String line) {
        write("log", "");
        List<String> words = Stream.of(line.split(" ", 0))
                .map(word -> word.replace("FILE", folder.resolve("w.yaml").toString()))
                .toList();
        CommandProvider command = Stream.of(
                        new RepairCommands.Preview(),
                        new RunsCommand(),
                        new AssetsCommand(),
                        new WorkflowCommand(),
                        new FolderCommand.Apply())
                .filter(one -> one.name().equals(words.getFirst()))
                .findFirst()
                .orElseThrow();
        var text = new StringWriter();
        var out = new PrintWriter(text);
        assertEquals(
                exitCode, command.run(words.subList(1, words.size()), new Lines(out, out, mobula)), text::toString);
        return text.toString();
    }

    private String refusal(String line) {
        return assertThrows(IllegalArgumentException.class, () -> call(2, line)).getMessage();
    }

    /** Opens a new session, so that no write of an earlier run is under way. */
    private String previewWithoutWrites(String arguments) throws IOException {
        close();
        connect();
        List<String> before = streams();
        String answer = call(0, "preview " + arguments);
        assertEquals(before, streams());
        assertRan();
        return answer;
    }

    /** Leaves out the descriptions of classes, which a session stores when it first serializes a workflow. */
    private List<String> streams() {
        return RecordJournal.of(RunStorage.of(mobula)).listAll("").stream()
                .filter(stream -> !stream.name().startsWith("fields/"))
                .map(stream -> stream.name() + " " + stream.version())
                .toList();
    }

    private void assertRan(String... steps) throws IOException {
        assertEquals(
                List.of(steps),
                Files.readAllLines(folder.resolve("log")).stream().sorted().toList());
    }

    @Test
    void aPreviewOfARefreshRefusesAMisspeltInput() {
        edit(ASSETS + "inputs: {rate: {type: text, default: low}}");
        call(0, "apply FILE");
        for (String name : List.of("FILE", "job", "rows")) {
            assertContains("raet", refusal("preview " + name + " {\"raet\":\"high\"}"));
            assertContains("rows: make", call(0, "preview " + name + " {\"rate\":\"high\"}"));
        }
    }

    @Test
    void anEditedFileGetsTheAnswerThatItsWorkflowGetsAfterItIsApplied() throws IOException {
        edit(ASSETS);
        assertContains("rows: make: it is missing", previewWithoutWrites("FILE"));
        call(0, "apply FILE");
        call(0, "assets refresh job");
        assertContains("would make nothing", previewWithoutWrites("FILE"));

        edit(ASSETS.replace("echo 1", "echo 2") + "  more: {shell: 'echo more >>LOG', produces: added}");
        assertContains("would make nothing", previewWithoutWrites("job"));
        String early = previewWithoutWrites("FILE");
        assertContains("rows: make: ", early);
        assertContains("added: make: it is missing", early);
        assertContains("side: run", previewWithoutWrites("FILE --new-run"));
        assertContains("other: make: ", previewWithoutWrites("other --force"));

        call(0, "apply FILE");
        assertEquals(
                early.lines().skip(1).toList(),
                call(0, "preview job").lines().skip(1).toList());
        call(0, "assets refresh job");
        assertRan("load", "more");
    }

    @Test
    void aRetryRunsTheStepsThatItsPreviewNames() throws IOException {
        String repeatable = FAILING.replace("at-most-once: true", "retry: 0");
        edit(repeatable);
        assertContains("A new run of job would", previewWithoutWrites("FILE"));
        call(1, "workflow run FILE");
        assertContains("pay: run: it has failed", previewWithoutWrites("job-1"));
        assertContains("A replay of run job-1", previewWithoutWrites("job-1 --new-run --from load"));
        edit(repeatable.replace("false", "true"));
        assertContains("load: keep its result", previewWithoutWrites("job-1 --file FILE"));
        call(0, "runs retry job-1 --file FILE");
        assertRan("pay");
    }

    @Test
    void onlyARetryThatNamesItRepeatsAFailedStepThatIsAtMostOnce() throws IOException {
        edit(FAILING);
        call(1, "workflow run FILE");
        assertContains("Nothing has run", call(1, "runs retry job-1 --file FILE --unless-ended"));
        assertRan();
        assertContains(
                "cannot start an attempt",
                assertThrows(WorkflowException.class, () -> call(1, "runs retry job-1 --now pay"))
                        .getMessage());
        assertContains("name it in a retry with --from", call(1, "runs retry job-1 --file FILE"));
        assertRan();
        call(1, "runs retry job-1 --file FILE --from pay");
        assertRan("pay");
    }

    @Test
    void aNewRunContinuesACopy() throws IOException {
        edit(FAILING.replace("false", "true"));
        call(0, "workflow run FILE");
        assertContains("Run job-2 has started as a replay of job-1", call(0, "runs retry job-1 --from pay --new-run"));
        var _ = Workflows.on(mobula).find("job-2").orElseThrow().result();
        assertRan("pay");
    }

    @Test
    void anAmbiguousNameIsRefusedWithItsChoices() {
        edit(ASSETS.replace("rows", "job"));
        call(0, "apply FILE");
        assertContains("Add `--as workflow` or `--as asset`", refusal("preview job"));
        assertContains("A refresh of asset job", call(0, "preview job --as asset"));
        assertContains("A new run of job", call(0, "preview job --as workflow"));
        assertEquals(Optional.empty(), Workflows.on(mobula).find("job-1"));
    }

    @Test
    void aFileWithMistakesHasNoAnswer() {
        edit("name: job");
        assertContains("w.yaml", call(2, "preview FILE"));
        assertContains("w.yaml", call(2, "preview job-1 --file FILE"));
    }

    @ParameterizedTest
    @CsvSource({
        "preview nothing, has the name 'nothing'",
        "preview FILE --only rows, without --new-run",
        "preview FILE --new-run --force, does not take --force",
        "preview a {} --as run, keeps its input",
        "runs retry a --new-run, needs --from",
        "runs retry a --new-run --from b --file FILE, does not take --file",
        "runs retry a --now b --latest, does not take --latest",
        "runs retry a --file FILE --latest, does not take --latest",
        "runs retry a --file FILE --unless-ended --from b, does not take --from",
        "runs retry a --unless-ended, need --file"
    })
    void noArgumentIsIgnored(String line, String expected) {
        edit(ASSETS);
        assertContains(expected, refusal(line));
    }

    @Test
    void theHelpShowsNoInternalOption() {
        String help = new RunsCommand().usage()
                + help(new RunsCommand(), "retry")
                + help(new WorkflowCommand(), "run")
                + help(new AssetsCommand(), "refresh");
        assertFalse(help.contains("--dry-run"));
    }

    private static String help(CommandProvider command, String action) {
        return command.help(new CommandProvider.HelpRequest(List.of(action), 200, false))
                .orElseThrow();
    }
}
