package io.mobula.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.workflow.Run;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.StepStatus;
import io.mobula.workflow.Workflows;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Continues the runs that {@link EarlierRun} left half finished with an earlier release. */
class StoredRunProcessIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path dir;

    @BeforeEach
    void unpack() throws IOException {
        StoredData.unpack("0.1.0-runs.zip", dir);
    }

    @Test
    void anEmbeddedRunContinuesWithTheSameProgram() {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(dir.resolve("embedded")))) {
            Run<?> stored = Workflows.on(mobula).find("stored-1").orElseThrow();
            assertEquals(RunStatus.State.PAUSED, stored.status().state());
            List<StepStatus> finished = finishedSteps(stored);
            finish(EarlierRun.start(mobula), finished);
        }
    }

    /** The run cannot continue here, because the stored data leaves out the libraries of its class path. */
    @Test
    @Tag("slow")
    void theJournalOfAClusterOpensWithItsRun() throws Exception {
        try (var cluster = StoredData.startCluster(dir);
                Mobula mobula = cluster.connect()) {
            Run<?> stored = Workflows.on(mobula).find("stored-1").orElseThrow();
            assertEquals(10, finishedSteps(stored).size());
        }
    }

    private static List<StepStatus> finishedSteps(Run<?> run) {
        assertTrue(EarlierRun.waitsForSecondNumber(run), run.steps().toString());
        return run.steps().stream()
                .filter(step -> step.state() == StepStatus.State.SUCCEEDED)
                .toList();
    }

    private static void finish(Run<?> run, List<StepStatus> finished) {
        run.send(EarlierRun.NUMBER, 100);
        assertEquals("total 30125", run.result(LIMIT));
        assertEquals(10, finished.size());
        assertTrue(run.steps().containsAll(finished), run.steps().toString());
    }
}
