package io.mobula.attach.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.probe.LocalProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

class LocalProcessesTest {
    @Test
    void thisProcessRunsAndOneThatEndedDoesNot() throws Exception {
        assertTrue(LocalProcesses.runs(ProcessHandle.current().pid()));
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        assertFalse(LocalProcesses.runs(ended.pid()));
    }

    @Test
    void aZombieProcessDoesNotCountAsRunning() throws IOException {
        Assumptions.assumeTrue(Files.isDirectory(Path.of("/proc/self")));
        // The shell becomes a process that never reaps its child, so the child stays a zombie.
        Process parent = new ProcessBuilder("sh", "-c", "sleep 60 & echo $!; exec cat").start();
        try (BufferedReader out = parent.inputReader()) {
            long child = Long.parseLong(out.readLine());
            // An echo proves that the shell, which would reap the child, has been replaced.
            parent.getOutputStream().write('\n');
            parent.getOutputStream().flush();
            assertEquals("", out.readLine());
            ProcessHandle.of(child).orElseThrow().destroyForcibly();
            AttachNodes.until("the child has ended", () -> !LocalProcesses.runs(child));
            assertTrue(Files.exists(Path.of("/proc/" + child)), "it was collected: this test shows nothing");
        } finally {
            parent.destroyForcibly();
        }
    }
}
