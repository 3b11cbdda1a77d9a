package io.mobula.cli.cluster;

import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.NodeProvider;
import io.mobula.api.resource.Resources;
import io.mobula.api.spi.system.ProcessLock;
import io.mobula.cli.certificate.Certificates;
import io.mobula.cli.certificate.NodeSubject;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The autoscaler's nodes on this machine, {@code auto-1} and so on. They have the settings of the folder's first node, with
 * their own ports and data folders. They are children of this process, and end with it.
 */
public final class LocalNodePool implements NodeProvider.Pool {
    private static final String TYPE = "local";
    private static final Duration STOP_LIMIT = Duration.ofSeconds(20);

    /** A terminal sends Ctrl-C to these nodes too. They ignore it, so that they can be drained first. */
    private static final List<String> IGNORING_CTRL_C = List.of("/bin/sh", "-c", "trap '' INT; exec \"$@\"", "sh");

    private record Child(Supervisor.Launch launch, NodeProcess process, CompletableFuture<Integer> exitCode) {}

    private final ClusterFolder folder;
    private final String nodeMain;
    private final Path settingsFile;
    private final List<String> overrides = new ArrayList<>();
    private final MobulaConfig config;
    private final ProcessLock lock;

    /** Includes nodes that have ended, until they are stopped. */
    private final Map<String, Child> children = new TreeMap<>();

    /** @param settings settings of the nodes that override those of the first node */
    public LocalNodePool(ClusterFolder folder, Map<String, String> settings, String nodeMain) throws IOException {
        this.folder = folder;
        this.nodeMain = nodeMain;
        settingsFile = Stream.of(folder.nodeConf("node-1"), folder.dir().resolve("node.conf"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        "%s has the settings of no node. Start the cluster with `mobula cluster up`, or write node.conf there."
                                .formatted(folder.dir())));
        settings.forEach((key, value) -> overrides.add(key + "=" + value));
        config = MobulaConfig.load(ConfigSources.none().withFile(settingsFile).withOverrides(overridesOf("auto-1")));
        if (config.control().nodes().isEmpty())
            throw new CommandFailed(
                    "%s lists no control.nodes, so further nodes cannot find the cluster. Add the setting."
                            .formatted(settingsFile));
        ClusterFiles.createPrivateFolder(dataFolders());
        lock = ProcessLock.tryTake(dataFolders().resolve("lock"))
                .orElseThrow(() ->
                        new CommandFailed("An autoscaler already runs for %s. Stop it first.".formatted(folder.dir())));
    }

    private Path dataFolders() {
        return folder.dir().resolve("autoscale");
    }

    private List<String> overridesOf(String name) {
        var all = new ArrayList<>(overrides);
        all.add("node.name=" + name);
        all.add("node.data-dir=" + dataFolders().resolve(name));
        for (String port : List.of("node.port", "control.pekko-port", "control.raft-port")) all.add(port + "=0");
        for (String own : List.of("node.unix-socket", "code.cache-dir", "durable.folder", "tls.certificate", "tls.key"))
            all.add(own + "=auto");
        return all;
    }

    @Override
    public List<NodeProvider.NodeType> types() {
        return List.of(typeOf(TYPE, config));
    }

    /** The resources and labels that a node with these settings offers. */
    public static NodeProvider.NodeType typeOf(String name, MobulaConfig config) {
        var resources = new Resources(config.node().resources())
                .and(Resources.CPU, config.node().cpus())
                .memory(Bytes.of(config.node().memoryBytes()));
        var labels = new HashMap<>(config.node().labels());
        labels.put("executor", "per-job");
        return new NodeProvider.NodeType(name, resources, labels);
    }

    /** Also restarts the nodes that have asked for it, as in a rolling restart. */
    @Override
    public Map<String, String> nodes() {
        children.replaceAll(
                (_, child) -> child.exitCode.getNow(0) == RestartBudget.START_AGAIN ? launch(child.launch) : child);
        var running = new TreeMap<String, String>();
        children.forEach((name, child) -> {
            if (!child.exitCode.isDone() || child.exitCode.join() == RestartBudget.START_AGAIN) running.put(name, TYPE);
        });
        return running;
    }

    @Override
    public String start(String type) {
        for (String name : List.copyOf(children.keySet())) if (!nodes().containsKey(name)) stop(name);
        int number = 1;
        while (children.containsKey("auto-" + number)) number++;
        String name = "auto-" + number;
        if (config.tls().on() && !folder.certificates().has(name))
            new Certificates(folder.certificates())
                    .issue(
                            new NodeSubject(name, List.of(config.node().host())),
                            Certificates.NODE_LIFE,
                            Certificates.IfExists.REFUSE);
        var arguments = new ArrayList<>(List.of("--config", settingsFile.toString(), "--until-stdin-ends"));
        for (String override : overridesOf(name)) arguments.addAll(List.of("--set", override));
        var command = new ArrayList<>(IGNORING_CTRL_C);
        command.addAll(JvmCommand.node(config).running(nodeMain, arguments));
        var log = new RollingLog(folder.nodeLog(name), RollingLog.MAX_FILE_BYTES);
        children.put(name, launch(new Supervisor.Launch(name, command, log).with(config)));
        return name;
    }

    private static Child launch(Supervisor.Launch launch) {
        var exitCode = new CompletableFuture<Integer>();
        return new Child(launch, NodeProcess.start(launch, (_, code) -> exitCode.complete(code)), exitCode);
    }

    @Override
    public void stop(String node) {
        Child child = children.remove(node);
        if (child == null) return;
        child.process.askToStop();
        child.process.awaitStopped(STOP_LIMIT);
        var _ = child.exitCode.join(); // completes after the last output was logged
        child.launch.log().close();
    }

    @Override
    public boolean endsNodesOnClose() {
        return true;
    }

    @Override
    public void close() throws IOException {
        children.values().forEach(child -> child.process.askToStop());
        List.copyOf(children.keySet()).forEach(this::stop);
        lock.close();
    }
}
