package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.mobula.api.ActorHandle;
import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.attach.Attachment;
import io.mobula.attach.DirectoryListing;
import io.mobula.attach.JobRequest;
import io.mobula.attach.StatusClient;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Identity;
import io.mobula.call.Token;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.NodeUpdates;
import io.mobula.node.NodeDaemon;
import java.io.File;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster with so many jobs that nodes hear only of those that they have to do with (CTL-20). Three nodes in one JVM, with executors. */
@EnabledIfSystemProperty(named = "tests.long", matches = "true")
class ManyJobsClusterIT {
    private static final String TOKEN = "0123456789abcdef".repeat(4);
    private static final int SIZE = 1 << 20;
    private static final int CAPTURED = 8;

    @TempDir
    private Path place;

    private final Access access = Access.of(Token.of(TOKEN), Optional.empty());
    private final List<NodeDaemon> nodes = new ArrayList<>();
    private final List<Attachment> idleDrivers = new ArrayList<>();
    private final UUID cluster = UUID.randomUUID();
    private String mode;
    private int pekkoPort;
    private int raftPort;

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    private void startNode() {
        int i = nodes.size() + 1;
        nodes.add(NodeDaemon.start(MobulaConfig.load(ConfigSources.none()
                .withOverrides(List.of(
                        "cluster.id=" + cluster,
                        "cluster.token-file=" + place.resolve("token"),
                        "node.name=node-" + i,
                        "node.host=127.0.0.1",
                        "node.port=0",
                        "node.unix-socket=off",
                        "node.cpus=2",
                        "node.data-dir=" + place.resolve("node-" + i),
                        "executor.mode=" + mode,
                        "executor.spares=0",
                        "executor.heap=256 MiB",
                        "control.nodes=[\"node-1@127.0.0.1:" + pekkoPort + ":" + raftPort + "\"]",
                        "control.pekko-port=" + (i == 1 ? pekkoPort : 0),
                        "control.raft-port=" + (i == 1 ? raftPort : 0),
                        "control.node-timeout=10 s",
                        "store.memory=64 MiB")))));
    }

    private void start(String executorMode) throws Exception {
        Files.writeString(place.resolve("token"), TOKEN);
        mode = executorMode;
        pekkoPort = freePort();
        raftPort = freePort();
        for (int i = 1; i <= 3; i++) startNode();
        Until.holds(
                "all nodes are there", LocalCluster.LIMIT, () -> view(1).nodes().size() == 3);
        var idle = new JobRequest("idle", new Manifest(List.of()), ClassVersion.NONE, Identity.Host.here("test"));
        for (int i = 0; i <= NodeUpdates.Limits.DEFAULT.commonJobs(); i++)
            idleDrivers.add(Attachment.open(List.of(address(1)), access, idle, LocalCluster.LIMIT));
    }

    @AfterEach
    void stop() {
        idleDrivers.forEach(Attachment::close);
        nodes.reversed().forEach(NodeDaemon::close);
    }

    private Address address(int node) {
        return Address.parse(nodes.get(node - 1).address());
    }

    private ClusterView view(int node) {
        return StatusClient.view(address(node), access, LocalCluster.LIMIT);
    }

    private Mobula connect(int home) {
        return Mobula.connect(ConnectOptions.to(nodes.get(home - 1).address()).withToken(TOKEN));
    }

    static final class Keeper {
        ObjectRef<byte[]> keep() {
            return Mobula.current().put(new byte[SIZE]);
        }
    }

    @Test
    void aJobUsesAnActorOfAnotherThatItsNodesHaveNeverHeardOf() throws Exception {
        start("per-job");
        try (Mobula owner = connect(1);
                Mobula user = connect(2)) {
            ActorHandle<Keeper> own =
                    owner.actor().name("keeper").onNode("node-1").start(Keeper::new);
            own.call(Keeper::keep).get(LocalCluster.LIMIT);
            assertEquals(
                    1,
                    DirectoryListing.list(address(3), access, LocalCluster.LIMIT)
                            .actors()
                            .size());
            Until.holds(
                    "a listing has the executor",
                    LocalCluster.LIMIT,
                    () -> view(3).executors().size() == 1);

            ActorHandle<Keeper> found = user.find(Keeper.class, "keeper").orElseThrow();
            List<ObjectRef<byte[]>> hidden = List.of(found.call(Keeper::keep).get(LocalCluster.LIMIT));
            // The task's node has only the ref, whose owner is an executor of the other job.
            ObjectRef<Integer> length =
                    user.task().onNode("node-3").submit(() -> hidden.getFirst().get().length);
            assertEquals(SIZE, length.get(LocalCluster.LIMIT));

            nodes.get(1).close();
            assertEquals(SIZE, found.call(Keeper::keep).get(LocalCluster.LIMIT).get(LocalCluster.LIMIT).length);
            own.kill();
            Until.holds(
                    "the actor has ended",
                    LocalCluster.LIMIT,
                    () -> found.explain().toString().contains("killed"));
            var failure = assertThrows(
                    MobulaException.class, () -> found.call(Keeper::keep).get(LocalCluster.LIMIT));
            assertEquals(ErrorCode.ACTOR_DIED, failure.code());
        }
    }

    static final class Delegator {
        private final List<ObjectRef<byte[]>> captured;

        Delegator(List<ObjectRef<byte[]>> captured) {
            this.captured = captured;
        }

        int countOn(String node) {
            int count = captured.size();
            return Mobula.current().task().onNode(node).submit(() -> count).get();
        }

        int callOther() {
            ActorHandle<Keeper> keeper =
                    Mobula.current().find(Keeper.class, "keeper").orElseThrow();
            return keeper.call(one -> one.keep().get().length).get();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"per-job", "shared"})
    void aDetachedActorUsesNodesThatHaveHeardOnlyOfItsDriversDeath(String executorMode) throws Exception {
        start(executorMode);
        try (Mobula user = connect(1)) { // its home follows the job of each actor that it finds
            ActorHandle<Keeper> keeper =
                    user.actor().name("keeper").onNode("node-2").start(Keeper::new);
            keeper.call(Keeper::keep).get(LocalCluster.LIMIT);
            try (Mobula first = connect(1)) {
                var captured = new ArrayList<ObjectRef<byte[]>>();
                for (int i = 0; i < CAPTURED; i++) captured.add(first.put(new byte[SIZE + i]));
                var _ = first.actor()
                        .name("delegator")
                        .onNode("node-1")
                        .detached()
                        .start(() -> new Delegator(captured));
            }

            // The wait for this node's check also lets the others hear of the death.
            startNode();
            Until.holds(
                    "a new node has fetched a value that it must keep",
                    LocalCluster.LIMIT,
                    () -> hasCapturedValue("node-4"));

            ActorHandle<Delegator> found =
                    user.find(Delegator.class, "delegator").orElseThrow();
            for (String node : List.of("node-3", "node-4"))
                assertEquals(CAPTURED, found.call(one -> one.countOn(node)).get(LocalCluster.LIMIT));
            assertEquals(SIZE, found.call(Delegator::callOther).get(LocalCluster.LIMIT));
            keeper.kill();
        }
    }

    private boolean hasCapturedValue(String node) {
        File[] files = place.resolve(node).resolve("durable").toFile().listFiles();
        return files != null
                && Stream.of(files).anyMatch(file -> file.length() >= SIZE && file.length() < SIZE + 1_000);
    }
}
