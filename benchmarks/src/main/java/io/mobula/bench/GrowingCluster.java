package io.mobula.bench;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.NodeMain;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A cluster with one node on each host of a {@link LimitedNetwork}. The nodes end with that network. */
final class GrowingCluster {
    static final int CPUS_PER_NODE = 4;

    private final LimitedNetwork network;
    private final Path folder;
    private final UUID id;
    private final List<Server.Ready> nodes = new ArrayList<>();

    GrowingCluster(LimitedNetwork network, Path folder) {
        this.network = network;
        this.folder = folder;
        this.id = new ClusterFolder(folder).initialise();
    }

    /** The name of a node, counted from 0. */
    static String name(int node) {
        return "node-" + (node + 1);
    }

    /** Returns when the cluster has this many nodes. */
    void growTo(int size) throws IOException, InterruptedException {
        List<Callable<Server.Ready>> starts = new ArrayList<>();
        for (int node = nodes.size(); node < size; node++) {
            String name = name(node);
            LimitedNetwork.Host host = network.addHost();
            starts.add(() -> start(name, host));
        }
        try (var threads = Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
            for (Future<Server.Ready> started : threads.invokeAll(starts)) nodes.add(started.get());
        } catch (ExecutionException e) {
            throw new IOException("A node has not started", e.getCause());
        }
    }

    private Server.Ready start(String name, LimitedNetwork.Host host) throws IOException, InterruptedException {
        Path home = Files.createDirectory(folder.resolve(name));
        Path settings = Files.writeString(home.resolve("node.conf"), settingsOf(name, host));
        JvmCommand node = JvmCommand.node(MobulaConfig.load(ConfigSources.none().withFile(settings)));
        List<String> command = new JvmCommand(
                        node.java(), ChildProcess.productClassPath(), node.aotCache(), node.flags())
                .running(NodeMain.class.getName(), List.of("--config", settings.toString()));
        return Server.start(host.running(command), Map.of(), home, ClusterRun.NODE_IS_UP);
    }

    /** The hosts share the cores of one machine, so they neither encrypt nor warm up spares, and may answer late. */
    private String settingsOf(String name, LimitedNetwork.Host host) {
        return """
                mobula {
                  profile = lan
                  cluster { id = "%1$s", token-file = ../token }
                  node { name = %2$s, host = "%3$s", cpus = %4$d, data-dir = data, unix-socket = off }
                  control { nodes = ["%5$s@%6$s:7401:7402"], node-timeout = 30 s }
                  store.memory = 256 MiB
                  executor.spares = 0
                  tls.mode = off
                }
                """.formatted(id, name, host.address(), CPUS_PER_NODE, name(0), LimitedNetwork.address(1));
    }

    Mobula connect() {
        return Mobula.connect(
                ConnectOptions.to(LimitedNetwork.address(1) + ":7400").withDirectory(folder));
    }
}
