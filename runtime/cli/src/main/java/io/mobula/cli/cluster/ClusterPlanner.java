package io.mobula.cli.cluster;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.system.PrivateFolder;
import io.mobula.cli.cluster.NodePlan.Ports;
import io.mobula.cli.cluster.NodePlan.Share;
import io.mobula.config.ConfigSources;
import io.mobula.config.ControlPeer;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Plans the nodes of a cluster on this machine and writes their settings.
 *
 * <p>The first start chooses the ports and the nodes that keep the control log (its keepers). Later starts use the same ones, because the log refers to its keepers by address.
 */
final class ClusterPlanner {
    static final int MAX_NODES = 64;
    /** Distance between the ports of two nodes. A configured port is that of node 1. */
    static final int PORT_STRIDE = 10;

    private static final long MIN_STORE_BYTES = 16L << 20;
    private static final int PORTS_PER_NODE = 3;

    private static final int CROWDED_NODES_PER_CPU = 3;

    /** Heartbeats of all nodes in a second, for each CPU: on 2 CPUs, one every 2 s from each of 32 nodes. */
    private static final int HEARTBEATS_PER_CPU_SECOND = 8;

    private static final int HEARTBEATS_PER_TIMEOUT = 6;
    private static final long LONGEST_HEARTBEAT_MILLIS = 10_000;

    /** Pairs of nodes for each second of the gossip interval: 4 s for 8 nodes, 64 s for 32. */
    private static final int PAIRS_PER_GOSSIP_SECOND = 16;

    private final ClusterFolder folder;
    private final MobulaConfig base;

    ClusterPlanner(ClusterFolder folder, MobulaConfig base) {
        this.folder = folder;
        this.base = base;
    }

    List<NodePlan> plan(int nodes, OptionalInt wanted, OptionalDouble cpusPerNode) {
        Map<String, MobulaConfig> earlier = earlier(nodes);
        List<ControlPeer> keepers = keptKeepers(earlier);
        refuseUnusedOverrides(earlier);
        Map<String, Ports> ports = ports(nodes, earlier);
        if (keepers.isEmpty()) keepers = newKeepers(wanted.orElse(1), ports);
        if (wanted.isPresent() && wanted.getAsInt() != keepers.size())
            throw new CommandFailed(
                    "In the cluster in %s, %d nodes keep the control log, not %d. Start it without --control, then change the number with `mobula cluster control add` or `remove`."
                            .formatted(folder.dir(), keepers.size(), wanted.getAsInt()));
        requireKeepers(nodes, keepers);

        Share share = share(nodes, cpusPerNode);
        List<NodePlan> plans = new ArrayList<>();
        for (Map.Entry<String, Ports> entry : ports.entrySet()) {
            plans.add(new NodePlan(entry.getKey(), base.node().host(), entry.getValue(), share, keepers));
        }
        write(plans);
        return plans;
    }

    /** Refuses a {@code --set} that the plan would replace by its own value. */
    private void refuseUnusedOverrides(Map<String, MobulaConfig> earlier) {
        refuseOverride(
                "node.name",
                "The nodes are called node-1, node-2 and so on. For other names, start them with `mobula node`");
        refuseOverride("node.data-dir", "The nodes keep their data in the cluster's folder. Choose that with --dir");
        refuseOverride("control.nodes", "Choose the number of control nodes with --control");
        MobulaConfig first = earlier.get("node-1");
        if (first == null) return;
        refuseOtherPort("node.port", base.node().port(), first.node().port());
        refuseOtherPort(
                "control.pekko-port",
                base.control().pekkoPort(),
                first.control().pekkoPort());
        refuseOtherPort(
                "control.raft-port", base.control().raftPort(), first.control().raftPort());
    }

    private void refuseOtherPort(String key, int wanted, int kept) {
        if (wanted != 0 && wanted != kept)
            refuseOverride(
                    key,
                    "A cluster keeps the ports of its first start, here %d. Leave the option out, or start a new cluster with --dir"
                            .formatted(kept));
    }

    private void refuseOverride(String key, String remedy) {
        if (base.sources().overrides().stream().anyMatch(override -> PerNodeSettings.sets(override, key)))
            throw new CommandFailed("`cluster up` cannot apply --set %s. %s.".formatted(key, remedy));
    }

    private Map<String, MobulaConfig> earlier(int nodes) {
        Map<String, MobulaConfig> found = new LinkedHashMap<>();
        for (String name : names(nodes)) {
            Path conf = folder.nodeConf(name);
            if (Files.exists(conf))
                found.put(name, MobulaConfig.load(ConfigSources.none().withFile(conf)));
        }
        return found;
    }

    private static List<ControlPeer> keptKeepers(Map<String, MobulaConfig> earlier) {
        return earlier.values().stream()
                .findFirst()
                .map(config -> config.control().nodes())
                .orElse(List.of());
    }

    private Map<String, Ports> ports(int nodes, Map<String, MobulaConfig> earlier) {
        Set<Integer> taken = new HashSet<>();
        Map<String, Ports> kept = new LinkedHashMap<>();
        earlier.forEach((name, config) -> {
            Ports ports = new Ports(
                    config.node().port(),
                    config.control().pekkoPort(),
                    config.control().raftPort());
            kept.put(name, ports);
            taken.addAll(ports.all());
        });
        Map<String, Ports> all = new LinkedHashMap<>();
        int index = 0;
        for (String name : names(nodes)) {
            Ports ports = kept.containsKey(name) ? kept.get(name) : newPorts(index, taken);
            taken.addAll(ports.all());
            refuseTaken(name, ports);
            all.put(name, ports);
            index++;
        }
        return all;
    }

    private Ports newPorts(int index, Set<Integer> taken) {
        int seed = folder.dir().hashCode();
        List<Integer> free = FreePorts.find(PORTS_PER_NODE, seed, taken);
        return new Ports(
                configuredOr(base.node().port(), index, free.get(0)),
                configuredOr(base.control().pekkoPort(), index, free.get(1)),
                configuredOr(base.control().raftPort(), index, free.get(2)));
    }

    private static int configuredOr(int configured, int index, int free) {
        return configured == 0 ? free : configured + index * PORT_STRIDE;
    }

    private void refuseTaken(String name, Ports ports) {
        for (int port : ports.all()) {
            if (FreePorts.isFree(port)) continue;
            throw new CommandFailed(
                    "Port %d of %s is already in use. Stop the process that listens there, which may be an old cluster, or choose another folder with --dir."
                            .formatted(port, name));
        }
    }

    /** Refuses a start with fewer nodes than before if a node that keeps the control log would be missing. */
    private void requireKeepers(int nodes, List<ControlPeer> keepers) {
        List<String> names = names(nodes);
        for (ControlPeer keeper : keepers) {
            if (names.contains(keeper.name())) continue;
            throw new CommandFailed(
                    "%s keeps the control log of the cluster in %s and must run. Start the cluster with at least %s."
                            .formatted(
                                    keeper.name(),
                                    folder.dir(),
                                    "--nodes " + keeper.name().replaceAll("\\D", "")));
        }
    }

    /** The first nodes become keepers. One is the default: if the machine fails, three keepers fail with it. While the keeper is down, no node can join and no actor can be placed, but tasks go on. */
    private List<ControlPeer> newKeepers(int count, Map<String, Ports> ports) {
        return names(count).stream()
                .map(name -> new ControlPeer(
                        name,
                        base.node().host(),
                        ports.get(name).pekko(),
                        ports.get(name).raft()))
                .toList();
    }

    private Share share(int nodes, OptionalDouble cpusPerNode) {
        return new Share(
                cpusPerNode.orElse(Math.max(1, Math.floor(base.node().cpus() / nodes))),
                base.node().memoryBytes() / nodes,
                Math.max(MIN_STORE_BYTES, base.store().memoryBytes() / nodes),
                base.node().heapBytes(),
                crowding(nodes));
    }

    /** On a crowded machine, no CPU is free to start a spare executor. A user who asks for several gets them anyway. */
    private NodePlan.Crowding crowding(int nodes) {
        int spares = base.executor().spares();
        boolean crowded = nodes > CROWDED_NODES_PER_CPU * base.node().cpus();
        return new NodePlan.Crowding(slowHeartbeats(nodes), gossipInterval(nodes), crowded && spares == 1 ? 0 : spares);
    }

    private Optional<NodePlan.SlowHeartbeats> slowHeartbeats(int nodes) {
        Duration needed = heartbeatInterval(nodes);
        if (needed.compareTo(base.control().heartbeatInterval()) <= 0) return Optional.empty();
        Duration timeout =
                Collections.max(List.of(base.control().nodeTimeout(), needed.multipliedBy(HEARTBEATS_PER_TIMEOUT)));
        return Optional.of(new NodePlan.SlowHeartbeats(needed, timeout));
    }

    /** The leader gets no more CPU time than any other process. If heartbeats need more, it falls behind and answers nothing in time. */
    private Duration heartbeatInterval(int nodes) {
        double seconds =
                nodes / (HEARTBEATS_PER_CPU_SECOND * Math.max(1, base.node().cpus()));
        return Duration.ofMillis(Math.min(Math.round(1_000 * seconds), LONGEST_HEARTBEAT_MILLIS));
    }

    /** Gossip connects every node with every other in the end. On one machine, that must happen slowly enough to leave the CPUs to the nodes' work. */
    private Duration gossipInterval(int nodes) {
        Duration needed = Duration.ofSeconds((long) nodes * nodes / PAIRS_PER_GOSSIP_SECOND);
        Duration configured = base.control().gossipInterval();
        return needed.compareTo(configured) > 0 ? needed : configured;
    }

    private void write(List<NodePlan> plans) {
        if (base.executor().accounts().isEmpty()) { // such accounts must read the nodes' settings
            var _ = PrivateFolder.ensure(folder.dir());
        }
        try {
            ClusterFiles.createPrivateFolder(folder.nodes());
            for (NodePlan plan : plans)
                AtomicFile.at(folder.nodeConf(plan.name())).write(plan.confText());
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot write the nodes' settings to " + folder.nodes(), failed);
        }
    }

    private static List<String> names(int nodes) {
        List<String> names = new ArrayList<>();
        for (int i = 1; i <= nodes; i++) names.add("node-" + i);
        return names;
    }
}
