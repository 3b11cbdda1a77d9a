package io.mobula.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.run.host.CommandWatchdog;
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
    /** Notes its folder, its own process id and that of a grandchild. */
    private static final String SCRIPT = """
            trap '' TERM
            pwd >>"$0/trace"
            echo $$ >>"$0/trace"
            (sleep 300 & echo $! >>"$0/trace"; wait) &
            wait
            """;

    @TempDir
    private Path folder;

    /** Takes the folder of the trace, and whether the watchdog gets to know the program. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<String> words = List.of("sh", "-c", SCRIPT, arguments[0]);
        if (Boolean.parseBoolean(arguments[1])) {
            Command.of(words.toArray(String[]::new)).call();
            return;
        }
        Path own = Files.createDirectory(Path.of(arguments[0], "own"));
        try (var _ = CommandWatchdog.start(own)) {
            new ProcessBuilder(words).directory(own.toFile()).start().waitFor();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theProgramEndsWithItsChildrenAndItsFolderIsDeleted(boolean isKnown) throws Exception {
        Trace trace = Trace.in(folder);
        Process jvm = Programs.start(
                getClass(), ConnectOptions.embedded().withDirectory(folder), trace.folder(), Boolean.toString(isKnown));
        try {
            Trace.until(() -> trace.words().size() == 3);
        } finally {
            jvm.destroyForcibly().waitFor();
        }
        Trace.until(() -> !Files.exists(Path.of(trace.words().getFirst())));
        // A process that has ended has no working folder, even if no parent has collected its exit code.
        for (String pid : trace.words().subList(1, 3)) Trace.until(() -> !Files.exists(Path.of("/proc", pid, "cwd")));
    }

    @Test
    void theWatchdogEndsWithItsCommand() throws Exception {
        assertEquals("", Command.of("true").call().text());
        Trace.until(() -> ProcessHandle.current()
                .children()
                .noneMatch(child -> child.info().commandLine().orElse("").contains("mobula-watchdog")));
    }
}
