package io.mobula.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.text.Console;
import io.mobula.discovery.SupervisorState;
import io.mobula.system.CommandFailed;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredWorkWaitTest {
    @TempDir
    private Path dir;

    private final StringWriter out = new StringWriter();

    private String report(StoredWork work, Duration limit) {
        var folder = new ClusterFolder(dir);
        folder.initialise();
        var state = new SupervisorState(1, SupervisorState.Phase.READY, "127.0.0.1:1", List.of());
        new StoredWorkWait(Optional.of(work), limit).requireAnswers(folder, state, Console.plain(out, out));
        return out.toString();
    }

    @Test
    void theClusterIsUpWhenItsStoredWorkAnswers() {
        String report = report((target, _, _) -> assertEquals("127.0.0.1:1", target.address()), Duration.ofMinutes(1));
        assertTrue(report.contains("Mobula is up"), report);
    }

    @Test
    void atTheLimitTheCommandFailsAndSaysWhatIsMissing() {
        var failure = assertThrows(
                CommandFailed.class, () -> report((_, _, _) -> new CountDownLatch(1).await(), Duration.ofMillis(1)));
        String report = out.toString();

        assertEquals(Optional.of("START_INCOMPLETE"), failure.code());
        assertFalse(report.contains("is up"), report);
        assertTrue(report.contains("Still waiting for the stored runs and deployments."), report);
    }
}
