package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.attach.client.Attachment;
import io.mobula.attach.client.StatusClient;
import io.mobula.attach.message.JobRequest;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.Identity;
import io.mobula.call.TestPorts;
import io.mobula.call.Token;
import io.mobula.code.ClassVersion;
import io.mobula.code.Manifest;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.core.control.ClusterView;
import io.mobula.core.control.ControlEvent;
import io.mobula.core.control.NodeUpdates;
import io.mobula.node.NodeDaemon;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Three nodes in one JVM, with so many jobs that nodes hear only of those that they have to do with (CTL-20, CTL-22). The first node keeps the control log. */
public final class ManyJobsCluster implements AutoCloseable {
    private static final String TOKEN = "0123456789abcdef".repeat(4);

    private final Path place;
    public final Access access = Access.of(Token.of(TOKEN), Optional.empty());
    private final List<NodeDaemon> nodes = new ArrayList<>();
    private final List<Attachment> idleDrivers = new ArrayList<>();
    private final UUID cluster = UUID.randomUUID();
    private final boolean hasExecutors;
    private final int pekkoPort;
    private final int raftPort;

    void startNode() {
        int i = nodes.size() + 1;
        MobulaConfig config = MobulaConfig.load(ConfigSources.none()
                .withOverrides(List.of(
                        "cluster.id=" + cluster,
                        "cluster.token-file=" + place.resolve("token"),
                        "node.name=node-" + i,
                        "node.host=127.0.0.1",
                        "node.port=0",
                        "node.unix-socket=off",
                        "node.cpus=2",
                        "node.data-dir=" + place.resolve("node-" + i),
                        "executor.spares=0",
                        "executor.heap=256 MiB",
                        "control.nodes=[\"node-1@127.0.0.1:" + pekkoPort + ":" + raftPort + "\"]",
                        "control.pekko-port=" + (i == 1 ? pekkoPort : 0),
                        "control.raft-port=" + (i == 1 ? raftPort : 0),
                        "control.node-timeout=10 s",
                        "store.memory=64 MiB")));
        nodes.add(hasExecutors ? NodeDaemon.start(config) : NodeDaemon.startWithoutExecutors(config));
    }

    public ManyJobsCluster(Path place, boolean hasExecutors) throws Exception {
        this.place = place;
        Files.writeString(place.resolve("token"), TOKEN);
        this.hasExecutors = hasExecutors;
        pekkoPort = TestPorts.free();
        raftPort = TestPorts.free();
        for (int i = 1; i <= 3; i++) startNode();
        Until.holds(
                "all nodes are there", LocalCluster.LIMIT, () -> view(1).nodes().size() == 3);
        for (int i = 0; i <= NodeUpdates.Limits.DEFAULT.commonJobs(); i++) idleDrivers.add(attach(1));
    }

    /** Starts a driver without tasks, which confirms all that it hears. */
    public Attachment attach(int home) {
        var idle = new JobRequest("idle", new Manifest(List.of()), ClassVersion.NONE, Identity.Host.here("test"));
        Attachment driver = Attachment.open(List.of(address(home)), access, idle, LocalCluster.LIMIT);
        driver.subscribe(event -> {
            switch (event) {
                case ControlEvent.Died died -> driver.confirm(died.index());
                case ControlEvent.HeardUpTo(long index) -> driver.confirm(index);
                case ControlEvent.EarlierDeaths earlier -> driver.confirm(earlier.last());
                case ControlEvent.Viewed _, ControlEvent.Settled _, ControlEvent.Directed _ -> {}
            }
        });
        return driver;
    }

    public void stop(int node) {
        nodes.get(node - 1).close();
    }

    @Override
    public void close() {
        idleDrivers.forEach(Attachment::close);
        nodes.reversed().forEach(NodeDaemon::close);
    }

    public Address address(int node) {
        return Address.parse(nodes.get(node - 1).address());
    }

    ClusterView view(int node) {
        return StatusClient.view(address(node), access, LocalCluster.LIMIT);
    }

    Mobula connect(int home) {
        return Mobula.connect(ConnectOptions.to(nodes.get(home - 1).address()).withToken(TOKEN));
    }
}
