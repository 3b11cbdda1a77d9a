package io.mobula.run.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.mobula.workflow.Trace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs({OS.LINUX, OS.MAC})
class ProcessGroupTest {
    /** Starts a child, an orphan without variables, and an orphan that ignores the request to end. */
    private static final String FAMILY = """
            sleep 600 & echo $! >>"$0/trace"
            (env -i sleep 600 & echo $! >>"$0/trace")
            (trap '' TERM; sleep 600 & echo $! >>"$0/trace")
            """;

    @TempDir
    private Path folder;

    @Test
    @EnabledOnOs(OS.LINUX)
    void endsOrphansAndProcessesOfOtherGroupsAndSessions() throws Exception {
        String others = """
                (setsid sleep 600 & echo $! >>"$0/trace")
                (env -i timeout 600 sleep 600 & echo $! >>"$0/trace")
                """;
        assertAllEnd(ProcessGroup.open(), FAMILY + others, 5);
    }

    @Test
    void endsOrphansWithTheToolsOfMacOs() throws Exception {
        Optional<Launcher> perl = Launcher.withPerl();
        assumeTrue(perl.isPresent() && Launcher.find("ps").isPresent());
        assertAllEnd(ProcessGroup.open(perl.get(), Watchdog.Listing.PS), FAMILY, 3);
    }

    /** These programs end so soon that only the newest processes of the machine are examined at first. */
    @ParameterizedTest
    @ValueSource(strings = {"sleep", "env -i sleep", "setsid sleep"})
    @EnabledOnOs(OS.LINUX)
    void endsTheOnlyOrphanOfAShortProgram(String orphan) throws Exception {
        assertAllEnd(ProcessGroup.open(), "(" + orphan + " 600 & echo $! >>\"$0/trace\")", 1);
    }

    @Test
    void aWatchdogThatWasKilledWhileItWasIdleIsReplaced() throws Exception {
        Path used;
        try (ProcessGroup first = ProcessGroup.open()) {
            used = first.folder();
        }
        long watchdog = Long.parseLong(used.toString().replaceFirst(".*-", ""));
        ProcessHandle.of(watchdog).ifPresent(shell -> {
            shell.destroyForcibly();
            shell.onExit().join();
        });
        assertAllEnd(ProcessGroup.open(), "(sleep 600 & echo $! >>\"$0/trace\")", 1);
    }

    private void assertAllEnd(ProcessGroup opened, String script, int count) throws Exception {
        Trace trace = Trace.in(folder);
        try (ProcessGroup group = opened;
                ProcessGroup other = ProcessGroup.open()) {
            Process bystander = other.start(builder(other, "sleep", "600"));
            assertEquals(
                    0,
                    group.start(builder(group, "sh", "-c", script, trace.folder()))
                            .waitFor());
            assertEquals(count, trace.words().stream().filter(Trace::isRunning).count());

            assertTrue(group.end());

            assertEquals(
                    List.of(), trace.words().stream().filter(Trace::isRunning).toList());
            assertTrue(bystander.isAlive());
        }
        assertFalse(Files.exists(opened.folder()));
    }

    private static ProcessBuilder builder(ProcessGroup group, String... words) {
        return new ProcessBuilder(words).directory(group.folder().toFile());
    }

    @Test
    void keepsTheLatestFailedFoldersWithinTheirBounds() throws IOException {
        var kept = new KeptFolders(folder.resolve("failed"), 3, 100);
        Instant now = Instant.parse("2026-03-01T00:00:00Z");
        assertEquals(Optional.empty(), kept.keep(work("empty"), now));
        for (int i = 0; i < 5; i++)
            assertTrue(kept.keep(work("n" + i, 1), now.plusSeconds(i)).isPresent());
        assertEquals(List.of("n2", "n3", "n4"), names(kept));

        String where = kept.keep(work("large", 99, 500), now.plusSeconds(9)).orElseThrow();
        assertTrue(where.endsWith("-large, except file500, for lack of room"), where);
        assertEquals(List.of("n4", "large"), names(kept));

        assertTrue(kept.keep(work("late", 1), now.plus(Duration.ofDays(8))).isPresent());
        assertEquals(List.of("late"), names(kept));
    }

    private Path work(String name, int... sizes) throws IOException {
        Path work = Files.createDirectories(folder.resolve(name).resolve("work"));
        for (int size : sizes) Files.writeString(work.resolve("file" + size), "x".repeat(size), UTF_8);
        return work;
    }

    private static List<String> names(KeptFolders kept) {
        return CommandFolders.entries(kept.root()).stream()
                .sorted()
                .map(path -> path.getFileName().toString().replaceFirst(".*Z-", ""))
                .toList();
    }
}
