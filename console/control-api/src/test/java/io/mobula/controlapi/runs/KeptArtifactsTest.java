package io.mobula.controlapi.runs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Retry;
import io.mobula.api.Secret;
import io.mobula.controlapi.ApiFixture;
import io.mobula.run.host.ArtifactTracker;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.WorkflowException;
import io.mobula.workflow.Workflows;
import io.mobula.workflow.artifact.KeptArtifacts;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptArtifactsTest {
    private static final String ARTIFACTS = "/api/v1/runs/kept-1/artifacts";
    private static final String CELLS = "cell ".repeat(10_000);

    private static String keepAndFail() {
        ArtifactTracker step = ArtifactTracker.find().orElseThrow();
        step.keepAfterFailure();
        KeptArtifacts.save(step, "a.ipynb", (CELLS + Secret.read("key").reveal()).getBytes(UTF_8));
        throw new IllegalStateException("cell 3");
    }

    @Test
    void theCopyOfAFailedStepIsOfferedWithoutItsSecrets(@TempDir Path folder) {
        try (var api = ApiFixture.embedded(folder)) {
            api.session().secrets().set("key", "canary-of-a-notebook");
            Workflow<Void, String> workflow = Workflow.define(
                    "kept", (w, _) -> w.task("report").retry(Retry.none()).run(() -> keepAndFail()));
            var run = Workflows.on(api.session()).start(workflow, null);
            assertThrows(WorkflowException.class, () -> run.result(Duration.ofMinutes(1)));

            assertTrue(api.get(ARTIFACTS).ok().at("/items/0/downloadable").asBoolean());
            assertEquals(
                    CELLS + "***",
                    api.get(ARTIFACTS + "/download?name=a.ipynb&step=report").text());
            assertEquals(
                    "404 NOT_FOUND", api.get(ARTIFACTS + "/download?name=b").problem());
        }
    }
}
