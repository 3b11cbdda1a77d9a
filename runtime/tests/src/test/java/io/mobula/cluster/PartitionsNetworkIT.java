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
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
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
            assertObjectsTravel(mobula);
            awaitStatus("driver-\\d+ cannot reach node-3 at 10.77.3.2:\\d+, and connects through node-[12]");

            network.heal();
            Until.value("the link is mended", LIMIT, this::status, status -> !status.contains("cannot reach"));
        }
    }

    @Test
    void aDriverThatHearsNothingFromItsHomeFindsAnother() throws Exception {
        try (Mobula mobula = cluster.connect(2)) {
            var running = Bodies.fill(mobula, gate);

            network.drop(2, LAPTOP);
            var stall = new Stall("home to driver dropped");

            assertAllEndInTheirFirstAttempt(running);
            stall.ended("all results");
        }
    }

    @Test
    void nodesThatAreCutOffFromEachOtherExchangeObjectsAndTasksThroughAThird() throws Exception {
        try (Mobula mobula = cluster.connect(1)) {
            assertObjectsTravel(mobula);
            ObjectRef<byte[]> value = largeValueOn(mobula, 3);

            network.cut(2, 3);
            var stall = new Stall("two nodes cut");

            assertEquals(Bodies.LARGE_BYTES, lengthOn(mobula, 2, value).get(LIMIT));
            stall.ended("object fetched");
            assertEquals(3, childOn3Of2(mobula).get(LIMIT));
            awaitStatus("node-2 cannot reach node-3 at 10.77.3.2:\\d+, and connects through node-1");
        }
    }

    @Test
    void aTaskReachesItsChildAlthoughTheAnswersAreDropped() throws Exception {
        try (Mobula mobula = cluster.connect(1)) {
            assertEquals(3, childOn3Of2(mobula).get(LIMIT));

            network.drop(3, 2);
            var stall = new Stall("node to node dropped");

            assertEquals(3, childOn3Of2(mobula).get(LIMIT));
            stall.ended("child task ended");
        }
    }

    @Test
    void aNodeThatIsCutOffFromTheLeaderStaysInTheClusterWithItsDriver() throws Exception {
        staysInTheCluster("node and leader cut", () -> network.cut(1, 3));
    }

    @Test
    void aNodeThatDoesNotHearTheLeaderStaysInTheClusterWithItsDriver() throws Exception {
        staysInTheCluster("leader to node dropped", () -> network.drop(1, 3));
    }

    private void staysInTheCluster(String name, Runnable fault) throws Exception {
        try (Mobula mobula = cluster.connect(3)) {
            var running = Bodies.fill(mobula, gate);
            int logged = cluster.logOf(3).length();

            fault.run();
            var stall = new Stall(name);

            var actor = mobula.actor().onNode(name(3)).start(AtomicLong::new);
            assertEquals(1, actor.call(AtomicLong::incrementAndGet).get(LIMIT));
            stall.ended("actor started there");
            Until.value(
                    "the node warns",
                    LIMIT,
                    () -> cluster.logOf(3).substring(logged),
                    log -> log.contains("cannot reach the leader of the control log at 10.77.1.2:7401"));
            assertAllEndInTheirFirstAttempt(running);
        }
    }

    private String status() {
        return cluster.command(1, "status");
    }

    private void awaitStatus(String pattern) throws Exception {
        Until.value(pattern, LIMIT, this::status, Pattern.compile(pattern).asPredicate());
    }

    private static ObjectRef<byte[]> largeValueOn(Mobula mobula, int node) {
        ObjectRef<byte[]> value = mobula.task().onNode(name(node)).submit(() -> new byte[Bodies.LARGE_BYTES]);
        assertEquals(Bodies.LARGE_BYTES, lengthOn(mobula, node, value).get(LIMIT));
        return value;
    }

    private static ObjectRef<Integer> lengthOn(Mobula mobula, int node, ObjectRef<byte[]> value) {
        return mobula.task().onNode(name(node)).submit(() -> value.get().length);
    }

    private static ObjectRef<Integer> childOn3Of2(Mobula mobula) {
        return mobula.task()
                .onNode(name(2))
                .submit(() ->
                        Mobula.current().task().onNode("node-3").submit(() -> 3).get());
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
