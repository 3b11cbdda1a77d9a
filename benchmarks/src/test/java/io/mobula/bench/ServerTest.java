package io.mobula.bench;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerTest {
    @TempDir
    Path folder;

    private Server.Ready start(String script) throws Exception {
        return Server.start(List.of("sh", "-c", script), Map.of(), folder, "ready");
    }

    @Test
    void runsFromItsReadyLineUntilItIsClosed() throws Exception {
        ProcessHandle process;
        try (Server server =
                start("echo ready $$; exec tail -f /dev/null").at(line -> line.substring("ready ".length()))) {
            process = ProcessHandle.of(Long.parseLong(server.address())).orElseThrow();
            assertTrue(process.isAlive());
        }
        assertFalse(process.isAlive());
    }

    @Test
    void aServerThatEndsIsReportedWithItsLastLines() {
        var failure = assertThrows(IOException.class, () -> start("echo no room >&2; exit 1"));
        assertTrue(String.valueOf(failure).contains("Its last lines:\nno room"), failure::toString);
    }
}
