package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.call.TestPorts;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.node.NodeDaemon;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that a driver has never dialed reaches it through its home (ATT-7). Three nodes in one JVM. */
@Tag("slow")
class DriverCallsClusterIT {
    private static final String TOKEN = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
    private static final int SIZE = 1 << 20;

    @TempDir
    private Path place;

    private final List<NodeDaemon> nodes = new ArrayList<>();
    private final PrintStream usualOut = System.out;

    private void start(int count) throws IOException {
        UUID cluster = UUID.randomUUID();
        Path token = Files.writeString(place.resolve("token"), TOKEN);
        int pekkoPort = TestPorts.free();
        int raftPort = TestPorts.free();
        for (int i = 1; i <= count; i++)
            nodes.add(NodeDaemon.startWithoutExecutors(MobulaConfig.load(ConfigSources.none()
                    .withOverrides(List.of(
                            "cluster.id=" + cluster,
                            "cluster.token-file=" + token,
                            "node.name=node-" + i,
                            "node.host=127.0.0.1",
                            "node.port=0",
                            "node.unix-socket=off",
                            "node.cpus=2",
                            "node.data-dir=" + place.resolve("node-" + i),
                            "control.nodes=[\"node-1@127.0.0.1:" + pekkoPort + ":" + raftPort + "\"]",
                            "control.pekko-port=" + (i == 1 ? pekkoPort : 0),
                            "control.raft-port=" + (i == 1 ? raftPort : 0),
                            "control.node-timeout=10 s",
                            "store.memory=64 MiB")))));
    }

    @AfterEach
    void stop() {
        nodes.reversed().forEach(NodeDaemon::close);
        System.setOut(usualOut);
    }

    /** The inner task asks the driver where the value is, fetches it from there, and prints. */
    private static int readOnTheThirdNode(Mobula mobula, String name) {
        List<ObjectRef<byte[]>> hidden = List.of(mobula.put(new byte[SIZE]));
        return mobula.task()
                .onNode("node-1")
                .submit(() -> Mobula.current()
                        .task()
                        .name(name)
                        .onNode("node-3")
                        .submit(() -> {
                            int length = hidden.getFirst().get().length;
                            System.out.println(name + " has read");
                            return length;
                        })
                        .get())
                .get(LocalCluster.LIMIT);
    }

    @Test
    void aNestedTaskReadsFromItsDriverAndPrintsAlsoAfterTheHomeHasChanged() throws Exception {
        var out = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        start(3);
        var options = ConnectOptions.to(nodes.get(1).address()).withToken(TOKEN);
        try (Mobula moved = Mobula.connect(options)) {
            try (Mobula settled = Mobula.connect(options)) {
                for (Mobula each : List.of(moved, settled))
                    Until.holds(
                            "all nodes are there",
                            LocalCluster.LIMIT,
                            () -> each.cluster().nodes().size() == 3);
                assertEquals(SIZE, readOnTheThirdNode(settled, "first"));
                Until.holds(
                        "the line arrives",
                        LocalCluster.LIMIT,
                        () -> out.toString(StandardCharsets.UTF_8).contains("(first node-3) first has read"));
            }
            nodes.get(1).close();
            assertEquals(SIZE, readOnTheThirdNode(moved, "second"));
            Until.holds(
                    "the line arrives",
                    LocalCluster.LIMIT,
                    () -> out.toString(StandardCharsets.UTF_8).contains("(second node-3) second has read"));
        }
    }
}
