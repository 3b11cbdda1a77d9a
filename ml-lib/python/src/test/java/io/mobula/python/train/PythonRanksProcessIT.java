package io.mobula.python.train;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.cluster.TestCluster;
import io.mobula.python.Python;
import io.mobula.python.PythonProject;
import io.mobula.train.TrainException;
import io.mobula.train.Trainer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two nodes that each declare two GPUs. */
@Timeout(300)
@Tag("slow")
class PythonRanksProcessIT {
    private static Trainer ranks(int count, double gpus) {
        return Trainer.workers(count).resources(Resources.cpus(0.1).gpus(gpus)).strategy(Strategy.SPREAD);
    }

    @Test
    void ranksShareTheDevicesOfTheirNodeAndRestartAcrossNodes() throws Exception {
        PythonProject project = Python.project(
                Path.of(Objects.requireNonNull(getClass().getResource("/ranks")).toURI()), "python3");
        try (var cluster = TestCluster.start(2, "node.resources.gpu=2", "node.port-range=23400-23999");
                Mobula mobula = cluster.connect()) {
            List<Object> ranks = ranks(4, 1)
                    .<Object>fit(mobula, "devices", project.trainLoop("loops:variables"))
                    .values();
            for (int rank = 0; rank < 4; rank++) {
                var variables = (Map<?, ?>) ranks.get(rank);
                assertEquals("" + rank / 2, variables.get("GROUP_RANK"));
                assertEquals("" + rank % 2, variables.get("LOCAL_RANK"));
                Object devices = variables.get("CUDA_VISIBLE_DEVICES");
                assertTrue(Set.of("0,1", "1,0").contains(devices), "" + devices);
                assertEquals(((Map<?, ?>) ranks.get(rank ^ 1)).get("CUDA_VISIBLE_DEVICES"), devices);
                int port = Integer.parseInt("" + variables.get("MASTER_PORT"));
                assertTrue(port >= 23400 && port <= 23999, "" + port);
            }

            var counting = project.trainLoop("loops:count", Map.of("rounds", 4, "kill_at", 2));
            assertEquals(
                    "16.0 (0, 2)",
                    ranks(2, 1)
                            .retry(Retry.times(1))
                            .fit(mobula, "count", counting)
                            .value());

            var refused = assertThrows(TrainException.class, () -> ranks(2, 0.5).fit(mobula, "halves", counting));
            assertTrue(refused.detail().contains("share a device"), refused.detail());
        }
    }
}
