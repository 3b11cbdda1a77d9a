package io.mobula.cluster;

import static io.mobula.cluster.NetworkCluster.LIMIT;
import static io.mobula.cluster.NetworkCluster.name;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.Mobula;
import io.mobula.api.error.TaskLostException;
import io.mobula.cli.cluster.JvmCommand;
import java.io.BufferedReader;
import java.nio.file.Path;
import java.time.Duration;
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

/** Tests the loss, the restart and the replacement of hosts, in a cluster whose three nodes all keep the control log. One driver lives through all cases. */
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
        cluster.heal();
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
    void tasksAndReplicasKeepAnsweringDuringARollingRestart() throws Exception {
        Process serving = startServingLoad();
        try (BufferedReader printed = serving.inputReader();
                Load load = Load.on(mobula)) {
            assertEquals("ready", printed.readLine());

            cluster.command(1, "cluster", "restart", "--rolling");

            serving.getOutputStream().close();
            String longestMillis = printed.readLine();
            assertEquals(0, serving.waitFor(), "the exit code of the serving program");
            load.finish();
            assertEquals(0, load.failed(), load.firstFailure());
            Stall.print("rolling restart", "longest wait for a result", load.longestWait());
            Stall.print(
                    "rolling restart", "longest wait for a replica", Duration.ofMillis(Long.parseLong(longestMillis)));
        } finally {
            serving.destroyForcibly();
        }
    }

    /** Runs a source file, because these tests are compiled without the libraries. */
    private static Process startServingLoad() throws Exception {
        Path source = Path.of(
                HostsNetworkIT.class.getResource("/network/ServingLoad.java").toURI());
        JvmCommand jvm = Product.command();
        var builder = new ProcessBuilder(
                jvm.java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                jvm.classPath(),
                source.toString(),
                cluster.host(1).address(),
                cluster.host(2).address());
        builder.environment().put("MOBULA_DIR", cluster.dir().toString());
        builder.environment().put("MOBULA_ADDRESS", cluster.address(1));
        Process process = builder.start();
        Thread.ofVirtual().start(() -> process.errorReader().lines().forEach(System.err::println));
        return process;
    }

    @Test
    @Order(4)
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
