package io.mobula.cli.slurm;

import io.mobula.api.resource.Resources;
import io.mobula.cli.NodeMain;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.config.ConfigLoader;
import io.mobula.config.ConfigSources;
import io.mobula.config.ControlPeer;
import io.mobula.config.Machine;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.Contact;
import io.mobula.system.CommandFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gives each node the settings for its share of a machine, and a certificate for that machine.
 *
 * @param overrides the user's settings for all nodes, as {@code key=value}
 */
record NodeSettings(ClusterFolder folder, List<String> overrides) {
    /** The settings that cannot have one value for all nodes and all allocations. */
    private static final Map<String, Function<MobulaConfig, Object>> CHOSEN = Map.of(
            "node.name", config -> config.node().name(),
            "node.host", config -> config.node().host(),
            "node.port", config -> config.node().port(),
            "node.data-dir", config -> config.node().dataDir(),
            "durable.folder",
                    config ->
                            config.node().dataDir().relativize(config.durable().folder()),
            "code.cache-dir",
                    config -> config.node().dataDir().relativize(config.code().cacheDir()),
            "control.nodes", config -> config.control().nodes(),
            "control.pekko-port", config -> config.control().pekkoPort(),
            "control.raft-port", config -> config.control().raftPort());

    /** Returns the user's settings. Throws if one is wrong, or if it cannot have its effect. */
    MobulaConfig check() {
        MobulaConfig given = MobulaConfig.load(sources());
        MobulaConfig usual = MobulaConfig.load(ConfigSources.none());
        var refused = new TreeMap<>(CHOSEN);
        refused.values().removeIf(value -> value.apply(given).equals(value.apply(usual)));
        if (!refused.isEmpty())
            throw new CommandFailed(
                    "On Slurm, Mobula chooses %s itself. Remove that from --set, from the environment and from %s."
                            .formatted(String.join(", ", refused.keySet()), folder.conf()));
        return given;
    }

    /** The settings of a node, as if its machine had only these resources. */
    MobulaConfig sized(int cpus, long memoryBytes, int gpus) {
        Machine here = Machine.local();
        var part = new Machine(cpus, memoryBytes, here.hostName(), here.address(), here.home(), here.workingDir());
        // Also 0, because the node may see the GPUs of other jobs.
        return ConfigLoader.load(sources(), part).withDefaults(Map.of(Resources.GPU, (double) gpus), Map.of());
    }

    /** Gives the node a certificate, and returns the command of its JVM. */
    List<String> prepare(String node, Share share, MachineProbe.Facts machine, Contact contact) {
        folder.certify(new NodeSubject(node, List.of(machine.host())));
        MobulaConfig config = sized(share.cpus(), share.memoryBytes().orElse(machine.memoryBytes()), share.gpus());
        ControlPeer control = contact.control();
        var settings = new ArrayList<>(config.sources().overrides());
        settings.addAll(List.of(
                "node.name=" + node,
                "node.host=" + machine.host(),
                "node.data-dir=" + folder.nodeData(node),
                "node.cpus=" + config.node().cpus(),
                "node.memory=" + config.node().memoryBytes(),
                "store.memory=" + config.store().memoryBytes(),
                "control.nodes=[\"" + control + "\"]"));
        if (node.equals(control.name()))
            settings.addAll(List.of(
                    "node.port=" + contact.port(),
                    "control.pekko-port=" + control.pekkoPort(),
                    "control.raft-port=" + control.raftPort()));
        var arguments = new ArrayList<>(List.of("--config", folder.conf().toString(), "--until-stdin-ends"));
        for (String setting : settings) arguments.addAll(List.of("--set", setting));
        return JvmCommand.node(config).running(NodeMain.class.getName(), arguments);
    }

    private ConfigSources sources() {
        return ConfigSources.ofProcess().withFile(folder.conf()).withOverrides(overrides);
    }
}
