package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.Main;
import io.mobula.cli.NodeMain;
import io.mobula.cli.Services;
import io.mobula.cli.text.Console;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A cluster with TLS and one node on each host of a {@link RoutedNetwork}. The node {@code node-n} starts on host
 * {@code n}. A node that ends with an error is started again, as by a service manager.
 */
final class NetworkCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofMinutes(2);
    static final int NODE_PORT = 7400;

    private final Path dir;
    private final RoutedNetwork network;
    private final int controlNodes;
    private final List<String> settings;
    private final Map<Integer, SimulatedHost> hosts = new ConcurrentHashMap<>();

    private NetworkCluster(Path dir, int controlNodes, List<String> settings) throws IOException {
        this.dir = dir;
        this.controlNodes = controlNodes;
        this.settings = settings;
        this.network = new RoutedNetwork();
    }

    /**
     * Starts the nodes and waits until all have joined.
     *
     * @param controlNodes the number of nodes, counted from the first, that keep the control log
     * @param settings for all nodes, such as {@code node.cpus=4}
     */
    static NetworkCluster start(Path dir, int nodes, int controlNodes, String... settings) throws Exception {
        var cluster = new NetworkCluster(dir, controlNodes, List.of(settings));
        try {
            cluster.found(nodes);
            return cluster;
        } catch (Throwable failed) {
            cluster.close();
            throw failed;
        }
    }

    private void found(int nodes) throws Exception {
        var init = new ArrayList<>(List.of("cluster", "init", "--dir", dir.toString()));
        for (int node = 1; node <= nodes; node++) {
            hosts.put(node, network.addHost());
            init.add(name(node) + "=" + host(node).address());
        }
        run(init);
        for (int node = 1; node <= nodes; node++) startNode(node);
        awaitNodes(nodes);
    }

    static String name(int node) {
        return "node-" + node;
    }

    Path dir() {
        return dir;
    }

    RoutedNetwork network() {
        return network;
    }

    SimulatedHost host(int node) {
        return Objects.requireNonNull(hosts.get(node));
    }

    /** The address at which programs and commands reach a node. */
    String address(int node) {
        return host(node).address() + ":" + NODE_PORT;
    }

    private void startNode(int node) {
        SimulatedHost host = host(node);
        Path home = dir.resolve("host-" + host.number());
        String control = IntStream.rangeClosed(1, controlNodes)
                .mapToObj(each -> "\"" + name(each) + "@" + host(each).address() + ":7401:7402\"")
                .collect(Collectors.joining(",", "[", "]"));
        var all = new ArrayList<>(List.of(
                "profile=lan",
                "node.name=" + name(node),
                "node.host=" + host.address(),
                "node.cpus=2",
                "node.data-dir=" + home,
                "store.memory=256 MiB",
                "control.nodes=" + control));
        all.addAll(settings);
        var arguments =
                new ArrayList<>(List.of("--config", dir.resolve("cluster.conf").toString()));
        for (String setting : all) arguments.addAll(List.of("--set", setting));
        var command = new ArrayList<>(List.of("sh", "-c", "until \"$@\"; do sleep 1; done", "restart-on-failure"));
        command.addAll(Product.node().running(NodeMain.class.getName(), arguments));
        try {
            new ProcessBuilder(host.running(command))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()))
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cuts the node's host off and kills its processes, so that no peer is told. */
    void powerOff(int node) {
        host(node).shell("ip link set eth0 down");
        host(node).close();
    }

    /** Starts a node that was {@linkplain #powerOff powered off} on a new host, with an empty disk and a new address. */
    void replaceHost(int node) throws IOException {
        hosts.put(node, network.addHost());
        run(List.of(
                "cluster", "cert", name(node), "--renew", "--host", host(node).address(), "--dir", dir.toString()));
        startNode(node);
    }

    private Path log(int node) {
        return dir.resolve(name(node) + ".log");
    }

    /** The output of all lives of a node. */
    String logOf(int node) throws IOException {
        return Files.readString(log(node));
    }

    /** Waits until the node has logged this text. */
    void awaitLog(int node, String text) throws Exception {
        Until.holds(
                name(node) + " logs '" + text + "'", LIMIT, () -> logOf(node).contains(text));
    }

    /** Connects this JVM as a driver. */
    Mobula connect(int home) {
        return Mobula.connect(ConnectOptions.to(address(home)).withDirectory(dir));
    }

    /** Runs a command of {@code mobula} on the laptop, and returns its output. Fails if the command fails. */
    String command(int node, String... words) {
        var all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--dir", dir.toString(), "--address", address(node)));
        return run(all);
    }

    private static String run(List<String> words) {
        var output = new StringWriter();
        int code = Main.run(Services.installed(), Console.plain(output, output), words.toArray(String[]::new));
        if (code != 0) throw new IllegalStateException(words + " ended with " + code + ":\n" + output);
        return output.toString();
    }

    /** Ends all faults, and waits until all nodes are members and exchange control messages. */
    void heal() throws Exception {
        network.heal();
        awaitNodes(hosts.size());
        for (SimulatedHost host : hosts.values())
            Until.holds("connections recover", LIMIT, () -> host.hasRecovered(7401));
    }

    /** Waits until the first node lists this many nodes, and all of them answer. */
    void awaitNodes(int count) throws Exception {
        Until.value("the cluster has " + count + " nodes", LIMIT, this::statusOrFailure, status -> {
            return status.contains(" " + count + " nodes,") && !status.contains("no answer");
        });
    }

    private String statusOrFailure() {
        try {
            return command(1, "status");
        } catch (IllegalStateException notYet) {
            return String.valueOf(notYet.getMessage());
        }
    }

    @Override
    public void close() {
        network.close();
    }
}
