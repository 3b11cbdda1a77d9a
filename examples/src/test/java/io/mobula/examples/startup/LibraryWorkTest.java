package io.mobula.examples.startup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.Workflows;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LibraryWorkTest {
    @Test
    void endsItsRunsAndRemovesItsDeployment(@TempDir Path folder) throws Exception {
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            LibraryWork.run(mobula);

            assertEquals(
                    List.of("chain", "count", "fit"),
                    Workflows.on(mobula).list().stream()
                            .filter(run -> run.state() == RunStatus.State.SUCCEEDED)
                            .map(RunStatus::workflow)
                            .filter(List.of("chain", "count", "fit")::contains)
                            .sorted()
                            .toList());
            assertEquals(
                    0,
                    Serve.status(mobula).stream()
                            .mapToInt(status -> status.deployments().size())
                            .sum());
        }
    }
}
