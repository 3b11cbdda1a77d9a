package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.mobula.api.ConnectOptions;
import io.mobula.api.spi.system.ProcessTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The program of a command whose JVM is killed with {@code kill -9}. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the test reads /proc")
class KilledCommandProcessIT {
    /** Notes its folder, its own process id and those of a grandchild and an orphan. */
    private static final String SCRIPT = """
            trap '' TERM
            pwd >>"$0/trace"
            echo $$ >>"$0/trace"
            (sleep 300 & echo $! >>"$0/trace"; wait) &
            (sleep 300 & echo $! >>"$0/trace")
            wait
            """;

    @TempDir
    private Path folder;

    /** Takes the folder of the trace. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Command.of("true").call(); // its watchdog gets the next command
        Command.of("sh", "-c", SCRIPT, arguments[0]).call();
    }

    /** A node kills an executor together with its descendants. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theProgramEndsWithItsChildrenBeforeTheNextCommandStarts(boolean withDescendants) throws Exception {
        Trace trace = Trace.in(folder);
        Process jvm = Programs.start(getClass(), ConnectOptions.embedded().withDirectory(folder), trace.folder());
        try {
            Trace.until(() -> trace.words().size() == 4);
        } finally {
            List<ProcessHandle> family =
                    ProcessTrees.descendants(jvm.toHandle()).toList();
            jvm.destroyForcibly();
            if (withDescendants) family.forEach(ProcessHandle::destroyForcibly);
            jvm.waitFor();
        }
        assertEquals("", Command.of("true").call().text());
        assertEquals(
                List.of(),
                trace.words().stream().skip(1).filter(Trace::isRunning).toList());
        assertFalse(Files.exists(Path.of(trace.words().getFirst())));
    }

    @Test
    void theWatchdogEndsWhenNoCommandFollows() throws Exception {
        assertEquals("", Command.of("true").call().text());
        Trace.until(() -> ProcessHandle.current()
                .children()
                .noneMatch(child -> child.info().commandLine().orElse("").contains("mobula-watchdog")));
    }
}
