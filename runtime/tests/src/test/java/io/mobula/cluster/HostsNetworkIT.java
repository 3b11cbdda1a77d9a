package io.mobula.cluster;

import static io.mobula.cluster.NetworkCluster.LIMIT;
import static io.mobula.cluster.NetworkCluster.name;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.error.TaskLostException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Tests the loss and the replacement of hosts, in a cluster whose three nodes all keep the control log. One driver lives through all cases. */
@OnRoutedNetwork
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HostsNetworkIT {
    private static NetworkCluster cluster;
    private static Mobula mobula;

    @TempDir
    private Path gate;

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path dir) throws Exception {
        cluster = NetworkCluster.start(dir, 3, 3);
        mobula = cluster.connect(3);
    }

    @AfterEach
    void heal() throws Exception {
        cluster.network().heal();
        cluster.awaitNodes(3);
    }

    @AfterAll
    static void stop() {
        try (var _ = cluster) {
            if (mobula != null) mobula.close();
        }
    }

    @Test
    @Order(1)
    void aControlNodeThatIsCutOffFromTheLeaderKeepsItsTasksAndItsDriver() throws Exception {
        cluster.command(1, "cluster", "control", "transfer", name(1));
        var running = Bodies.fill(mobula, gate);

        cluster.network().cut(1, 3);
        var stall = new Stall("control node and leader cut");

        var actor = mobula.actor().onNode(name(3)).start(AtomicLong::new);
        assertEquals(1, actor.call(AtomicLong::incrementAndGet).get(LIMIT));
        stall.ended("actor started there");
        cluster.awaitLog(3, "cannot reach the leader of the control log at 10.77.1.2:7401");
        Bodies.openGate(gate);
        running.values().forEach(ref -> assertEquals(1, ref.get(LIMIT).attempt()));
        actor.stop();
    }

    @Test
    @Order(2)
    void aDriverLeavesAHomeThatHasLostAllOtherNodes() throws Exception {
        var running = Bodies.fill(mobula, gate);

        cluster.network().cut(3, 1);
        cluster.network().cut(3, 2);
        var stall = new Stall("driver's home cut from all nodes");
        Until.holds("it is declared dead", LIMIT, () -> mobula.cluster().nodes().size() == 2);
        Bodies.openGate(gate);

        for (var entry : running.entrySet()) {
            int value = entry.getKey();
            if (value % 2 == 1 && Bodies.nodes(gate, value).contains(name(3)))
                assertThrows(TaskLostException.class, () -> entry.getValue().get(LIMIT));
            else assertNotEquals(name(3), entry.getValue().get(LIMIT).node());
        }
        stall.ended("its tasks have run elsewhere");
    }

    @Test
    @Order(3)
    void aHostIsReplacedAtANewAddressUnderLoad() throws Exception {
        try (Load load = Load.on(mobula)) {
            Until.holds("tasks end", LIMIT, () -> load.done() > 500);

            cluster.powerOff(2);
            cluster.replaceHost(2);
            Until.value(
                    "the node has joined at its new address",
                    LIMIT,
                    () -> cluster.command(1, "status"),
                    status -> status.contains(cluster.address(2)));
            assertEquals(2, mobula.task().onNode(name(2)).submit(() -> 2).get(LIMIT));
            Until.value(
                    "it keeps the control log again",
                    LIMIT,
                    () -> cluster.command(1, "cluster", "control", "status"),
                    status -> status.contains(cluster.host(2).address()) && !status.contains("10.77.2.2"));

            load.finish();
            assertEquals(0, load.failed(), load.firstFailure());
            assertTrue(load.done() > 500);
            Stall.print("host replaced at a new address", "longest wait for a result", load.longestWait());
        }
    }
}
