package io.mobula.cluster;

import static io.mobula.cluster.NetworkCluster.LIMIT;
import static io.mobula.cluster.NetworkCluster.name;
import static io.mobula.cluster.RoutedNetwork.LAPTOP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.TaskLostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests faults of the network between three nodes and a driver. The first node keeps the control log. */
@OnRoutedNetwork
class PartitionsNetworkIT {
    private static NetworkCluster cluster;
    private static RoutedNetwork network;

    @TempDir
    private Path gate;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) throws Exception {
        cluster = NetworkCluster.start(dir, 3, 1);
        network = cluster.network();
    }

    @AfterEach
    void heal() throws Exception {
        network.heal();
        cluster.awaitNodes(3);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aDriverThatIsCutOffFromOneNodeNamesItAndGetsAllResults() throws Exception {
        try (Mobula mobula = cluster.connect(1);
                var log = new LoggedMessages()) {
            var running = Bodies.fill(mobula, gate);

            network.cut(LAPTOP, 3);
            var stall = new Stall("driver and node cut");

            assertAllEndInTheirFirstAttempt(running);
            stall.ended("all results");
            String warning = log.await("cannot reach node-3");
            assertTrue(warning.contains(cluster.host(3).address() + ":"), warning);
        }
    }

    @Test
    void aDriverKeepsItsTasksWhenItsAddressChanges() throws Exception {
        try (Mobula mobula = cluster.connect(1)) {
            var running = Bodies.fill(mobula, gate);

            network.moveLaptop();
            var stall = new Stall("new address of the driver");

            assertAllEndInTheirFirstAttempt(running);
            stall.ended("all results");
            assertObjectsTravel(mobula);
        }
    }

    @Test
    void theTasksOfAnIsolatedNodeRunElsewhereAndItJoinsAgain() throws Exception {
        try (Mobula mobula = cluster.connect(1)) {
            var running = Bodies.fill(mobula, gate);

            network.isolate(3);
            var stall = new Stall("node cut off from all");
            Bodies.openGate(gate); // the tasks on the isolated node end too, but their results are lost

            for (var entry : running.entrySet()) {
                int value = entry.getKey();
                boolean wasThere = Bodies.nodes(gate, value).contains(name(3));
                if (wasThere && value % 2 == 1) {
                    assertThrows(TaskLostException.class, () -> entry.getValue().get(LIMIT));
                    continue;
                }
                Bodies.Ran ran = entry.getValue().get(LIMIT);
                assertEquals(value, ran.value());
                assertNotEquals(name(3), ran.node());
            }
            stall.ended("its tasks have run elsewhere");

            network.heal();
            cluster.awaitNodes(3);
            assertEquals(3, mobula.task().onNode(name(3)).submit(() -> 3).get(LIMIT));
        }
    }

    @Test
    void workGoesOnWithFiftyMillisecondsOfDelay() throws Exception {
        workGoesOn("50 ms delay each way", Duration.ofMillis(50), 0);
    }

    @Test
    void workGoesOnWhilePacketsAreLost() throws Exception {
        workGoesOn("2 % of packets lost", Duration.ofMillis(1), 0.02);
    }

    private void workGoesOn(String fault, Duration delay, double loss) throws Exception {
        try (Mobula mobula = cluster.connect(1)) {
            var running = Bodies.fill(mobula, gate);

            network.degrade(delay, loss);
            var stall = new Stall(fault);

            assertAllEndInTheirFirstAttempt(running);
            stall.ended("all results");
            long before = System.nanoTime();
            assertObjectsTravel(mobula);
            assertTrue(System.nanoTime() - before >= 2 * delay.toNanos(), "the packets are delayed");
            try (Mobula late = cluster.connect(2)) {
                assertEquals(7, late.submit(() -> 7).get(LIMIT));
            }
        }
    }

    private void assertAllEndInTheirFirstAttempt(Map<Integer, ObjectRef<Bodies.Ran>> running) throws Exception {
        Bodies.openGate(gate);
        running.forEach((value, ref) -> {
            Bodies.Ran ran = ref.get(LIMIT);
            assertEquals(value, ran.value());
            assertEquals(1, ran.attempt(), ran.toString());
        });
    }

    /** Passes a large value from the driver through all nodes and back. */
    private static void assertObjectsTravel(Mobula mobula) {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        ObjectRef<byte[]> value = mobula.put(bytes);
        for (int node = 1; node <= 3; node++) {
            ObjectRef<byte[]> before = value;
            value = mobula.task().onNode(name(node)).submit(() -> before.get().clone());
        }
        assertEquals(Arrays.hashCode(bytes), Arrays.hashCode(value.get(LIMIT)));
    }
}
