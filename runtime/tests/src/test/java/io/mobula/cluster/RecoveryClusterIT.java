package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.call.TestPorts;
import io.mobula.cli.job.Target;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.node.NodeDaemon;
import io.mobula.report.ClusterStatus;
import io.mobula.services.StatusService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests recovery with nodes in one JVM that use real sockets. A death is simulated by closing a node and starting a new
 * one.
 */
class RecoveryClusterIT extends RecoveryContract {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
    private static final String HOST = "127.0.0.1";

    @TempDir
    private static Path place;

    private static final Map<String, NodeDaemon> nodes = new TreeMap<>();
    private static final UUID CLUSTER = UUID.randomUUID();
    private static int pekkoPort;
    private static int raftPort;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(place.resolve("token"), TOKEN);
        pekkoPort = TestPorts.free();
        raftPort = TestPorts.free();
        for (String name : List.of("node-1", "node-2", "node-3")) nodes.put(name, node(name));
        try (Mobula mobula = Mobula.connect(options())) {
            Until.holds(
                    "all nodes are there",
                    LocalCluster.LIMIT,
                    () -> mobula.cluster().nodes().size() == nodes.size());
        }
    }

    private static NodeDaemon node(String name) {
        boolean keeper = name.equals("node-1");
        return NodeDaemon.startWithoutExecutors(MobulaConfig.load(ConfigSources.none()
                .withOverrides(List.of(
                        "cluster.id=" + CLUSTER,
                        "cluster.token-file=" + place.resolve("token"),
                        "node.name=" + name,
                        "node.host=" + HOST,
                        "node.port=0",
                        "node.unix-socket=off",
                        "node.cpus=2",
                        "node.data-dir=" + place.resolve(name),
                        "control.nodes=[\"node-1@" + HOST + ":" + pekkoPort + ":" + raftPort + "\"]",
                        "control.pekko-port=" + (keeper ? pekkoPort : 0),
                        "control.raft-port=" + (keeper ? raftPort : 0),
                        "store.memory=256 MiB"))));
    }

    @AfterAll
    static void stop() {
        for (String name : List.of("node-3", "node-2", "node-1")) {
            NodeDaemon node = nodes.remove(name);
            if (node != null) node.close();
        }
    }

    private static ConnectOptions options() {
        return ConnectOptions.to(nodes.get("node-1").address()).withToken(TOKEN);
    }

    @Override
    Mobula connect() {
        return Mobula.connect(options());
    }

    @Override
    void kill(String name) {
        nodes.get(name).close();
        nodes.put(name, node(name));
    }

    @Override
    List<Long> storedBytes() throws Exception {
        return new StatusService()
                .status(new Target(nodes.get("node-1").address(), TOKEN, Optional.empty())).nodes().stream()
                        .map(ClusterStatus.Node::storeUsedBytes)
                        .toList();
    }
}
