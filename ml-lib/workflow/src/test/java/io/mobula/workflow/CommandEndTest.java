package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.spi.RunStorage;
import io.mobula.run.host.ByteTail;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.RunStore;
import io.mobula.run.record.RecordJournal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The processes, the output and the files of a command that ends. */
@Tag("pipeline")
class CommandEndTest {
    private static final String ORPHAN = "(sleep 600 >/dev/null & echo $! >>\"$0/trace\"); ";

    @TempDir
    private Path folder;

    private Command shell(String script) {
        return Command.of("sh", "-c", script, folder.toString());
    }

    private Mobula connect() {
        return Mobula.connect(ConnectOptions.embedded().withDirectory(folder));
    }

    @Test
    void childrenEndAfterSuccessAndFailure() throws Exception {
        assertEquals("done\n", shell(ORPHAN + "echo done").call().text());
        assertThrows(IOException.class, shell(ORPHAN + "exit 1")::call);
        assertEquals(2, Trace.in(folder).words().size());
        assertFalse(Trace.in(folder).words().stream().anyMatch(Trace::isRunning));
    }

    @Test
    void theOutputIsWholeIfAChildWritesItOrAProgramOpensItAgain() throws Exception {
        String late = "echo first; echo second >/dev/stdout; (while kill -0 $$ 2>/dev/null; do :; done; echo third) &";
        assertEquals("first\nsecond\nthird\n", shell(late).call().text());
    }

    /** The service has left the group and keeps the output open. It writes when the next command runs. */
    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("slow")
    void aProcessThatHasLeftCannotWriteIntoTheOutputOfTheNextCommand() throws Exception {
        String service = "trap \"\" PIPE; : >left; until [ -e next ]; do sleep 0.05; done; echo late; : >written";
        Command first =
                shell("cd \"$0\"; env -i setsid -f sh -c '" + service + "' 2>/dev/null; until [ -e left ]; do :; done");
        String message = assertThrows(IOException.class, first::call).getMessage();
        Command next = shell("cd \"$0\"; : >next; until [ -e written ]; do :; done; echo own");
        assertEquals("own\n", next.call().text());
        assertTrue(message.contains("a process outside its group has kept it open"), message);
    }

    @Test
    void aProgramThatDeletesOrReplacesItsPipeDoesNotHarmTheNextCommand() throws Exception {
        assertEquals("first\n", shell("rm ../pipe; echo first").call().text());
        var replaced = assertThrows(IOException.class, shell("rm ../pipe; echo lost >../pipe")::call);
        assertTrue(replaced.getMessage().contains("has replaced its standard output"), replaced::getMessage);
        assertEquals("third\n", shell("echo third").call().text());
    }

    @Test
    void theSlotOfAKilledRunIsFreeOnlyWhenItsProcessesAreGone() throws Exception {
        Trace trace = Trace.in(folder);
        Command hold = shell("trap '' TERM; " + ORPHAN + "sleep 600");
        try (Mobula mobula = connect()) {
            Run<?> first = Workflows.on(mobula)
                    .start(
                            Workflow.durable(
                                    "first",
                                    (w, _) -> w.task("hold")
                                            .pool(Pool.mutex("lock"))
                                            .run(hold)),
                            null);
            Trace.until(() -> !trace.words().isEmpty());
            Run<Boolean> second = Workflows.on(mobula)
                    .start(
                            Workflow.<Void, Boolean>durable(
                                    "second",
                                    (w, _) -> w.task("look")
                                            .pool(Pool.mutex("lock"))
                                            .run(() -> Trace.isRunning(
                                                    trace.words().getFirst()))),
                            null);
            first.kill();
            assertFalse(second.result());
        }
    }

    @Test
    void aTimeoutEndsTheChildrenAndKeepsTheOutputAndTheFiles() throws Exception {
        Command slow = shell("trap 'echo last words; exit' TERM; echo unbuffered=$PYTHONUNBUFFERED; echo half >model; "
                + ORPHAN + "sleep 600 & wait");
        try (Mobula mobula = connect()) {
            Run<?> run = Workflows.on(mobula)
                    .start(
                            Workflow.durable(
                                    "slow",
                                    (w, _) -> w.task("fit")
                                            .timeout(Duration.ofSeconds(3))
                                            .retry(Retry.none())
                                            .run(slow)),
                            null);
            assertThrows(WorkflowException.class, run::result);
            assertFalse(Trace.isRunning(Trace.in(folder).words().getFirst()));
            var log = new StringBuilder();
            new RunStore(RecordJournal.of(RunStorage.of(mobula))).events(run.id(), 0, event -> {
                if (event instanceof RunEvent.Printed printed) log.append(printed.text());
            });
            assertTrue(log.toString().startsWith("unbuffered=1\nlast words\n"), log.toString());
            assertEquals("half\n", Files.readString(keptFolder(log.toString()).resolve("model")));
        }
    }

    @Test
    void theLogShowsTheBeginningAndTheEndOfALargeOutput() throws Exception {
        PrintStream usual = System.out;
        var tail = new ByteTail(20_000);
        Command.Result result;
        System.setOut(new PrintStream(OutputStream.nullOutputStream()) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                tail.write(bytes, offset, length);
            }
        });
        try {
            result = shell("head -c 70000000 /dev/zero; echo end").call();
        } finally {
            System.setOut(usual);
        }
        assertEquals(70_000_004, result.output().sizeBytes());
        assertEquals(
                "\n[2,874,756 bytes are not shown in the log]\nend\n",
                new String(tail.toBytes(), UTF_8).replace("\0", ""));
    }

    @Test
    void theLogOfAFailureSaysWhereTheFilesAre() throws IOException {
        PrintStream usual = System.err;
        var log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        try {
            var failure = assertThrows(IOException.class, shell("echo why >debug.log; exit 3")::call);
            assertEquals("sh ended with exit code 3.", failure.getMessage());
        } finally {
            System.setErr(usual);
        }
        assertEquals("why\n", Files.readString(keptFolder(log.toString(UTF_8)).resolve("debug.log")));
    }

    private static Path keptFolder(String text) {
        return Path.of(text.replaceFirst("(?s).*Its files are kept in ", "").strip());
    }

    @Test
    void aValueThatIsTooLongForAVariableIsNamed() {
        Command command = Command.of("true").environment("ALL", "x".repeat(3 << 20));
        String message = assertThrows(IOException.class, command::call).getMessage();
        assertTrue(message.startsWith("The variable ALL is too long") && message.contains("\"write\""), message);
    }
}
