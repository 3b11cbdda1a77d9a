package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.machine.MachineMemory;
import io.mobula.node.MemoryGuard.Candidate;
import io.mobula.node.MemoryGuard.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemoryGuardTest {
    /** Above the pids of real processes. */
    private static final long FIRST = 9_000_000;

    @TempDir
    private Path root;

    private final List<Candidate> candidates = new ArrayList<>();
    private final Map<Long, String> killed = new ConcurrentHashMap<>();

    private Path process(long number, long parent, long mebibytes) throws IOException {
        Path folder = Files.createDirectories(root.resolve("proc/" + (FIRST + number)));
        Files.writeString(
                folder.resolve("status"), "PPid:\t%d\nVmRSS:\t%d kB\n".formatted(FIRST + parent, mebibytes << 10));
        return folder;
    }

    private void candidate(Kind kind, long number, long mebibytes) throws IOException {
        process(number, 0, mebibytes);
        candidates.add(new Candidate(kind, FIRST + number, reason -> killed.put(number, reason)));
    }

    private List<Long> killedInShortage() throws IOException {
        Files.writeString(root.resolve("proc/meminfo"), "MemTotal: 10240000 kB\nMemAvailable: 1024 kB\n");
        try (var guard = new MemoryGuard(new MachineMemory(root), 0.03, () -> candidates)) {
            guard.check();
        }
        return List.copyOf(killed.keySet());
    }

    @Test
    void anExecutorCountsWithItsChildrenAndTheirs() throws IOException {
        candidate(Kind.EXECUTOR, 1, 500);
        candidate(Kind.EXECUTOR, 2, 100);
        process(3, 2, 1);
        process(4, 3, 800);

        assertEquals(List.of(2L), killedInShortage());
        assertTrue(killed.toString().contains("901 MiB including its child processes"), killed.toString());
    }

    @Test
    void pagesThatChildrenShareCountOnce() throws IOException {
        candidate(Kind.EXECUTOR, 1, 500);
        candidate(Kind.EXECUTOR, 2, 100);
        for (long child = 3; child < 7; child++)
            Files.writeString(process(child, 2, 200).resolve("smaps_rollup"), "Pss:  51200 kB\n");

        assertEquals(List.of(1L), killedInShortage());
    }

    @Test
    void aSubmittedJobIsKilledOnlyIfThatHelps() throws IOException {
        candidate(Kind.SUBMITTED_JOB, 1, 60);
        assertEquals(List.of(), killedInShortage());

        candidate(Kind.EXECUTOR, 2, 500);
        process(3, 1, 8_000);
        assertEquals(List.of(1L), killedInShortage());
    }
}
