package io.mobula.cli.cluster;

import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The settings that differ between the nodes of one machine. {@link ClusterPlanner} computes them for each node, so the user's options and variables for them must not reach the nodes. */
final class PerNodeSettings {
    private static final List<String> KEYS = List.of(
            "node.name",
            "node.host",
            "node.port",
            "node.data-dir",
            "node.cpus",
            "node.memory",
            "node.heap",
            "store.memory",
            "control.nodes",
            "control.pekko-port",
            "control.raft-port");

    static final String IGNORED = ClusterRun.WARNING + "`cluster up` ignores ";

    private PerNodeSettings() {}

    /** A line for each setting of the user that the plan of the first node has replaced. */
    static List<String> warnings(MobulaConfig base, NodePlan first) {
        NodeConfig usual = MobulaConfig.load(ConfigSources.none()).node();
        var keys = new ArrayList<String>();
        if (!base.node().name().equals(usual.name())) keys.add("node.name");
        if (!base.node().dataDir().equals(usual.dataDir())) keys.add("node.data-dir");
        if (!base.control().nodes().isEmpty()) keys.add("control.nodes");
        if (differs(base.node().port(), first.ports().call())) keys.add("node.port");
        if (differs(base.control().pekkoPort(), first.ports().pekko())) keys.add("control.pekko-port");
        if (differs(base.control().raftPort(), first.ports().raft())) keys.add("control.raft-port");
        return keys.stream()
                .map(key -> IGNORED + key + ", because "
                        + (isPort(key) ? "a cluster keeps the ports of its first start" : "it chooses that itself")
                        + ". Remove the setting from cluster.conf or from the environment.")
                .toList();
    }

    static boolean isPort(String key) {
        return KEYS.contains(key) && key.endsWith("port");
    }

    private static boolean differs(int wantedPort, int port) {
        return wantedPort != 0 && wantedPort != port;
    }

    /** The overrides that apply to every node alike. */
    static List<String> without(List<String> overrides) {
        return overrides.stream()
                .filter(override -> KEYS.stream().noneMatch(key -> sets(override, key)))
                .toList();
    }

    static boolean sets(String override, String key) {
        return override.matches("(?s)\\s*(mobula\\.)?" + key + "\\s*=.*");
    }

    /** The environment variables that would override these settings in a node. */
    static List<String> variables() {
        return KEYS.stream()
                .map(key -> "MOBULA_" + key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT))
                .toList();
    }
}
