package io.mobula.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.NodeMain;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.cli.cluster.PlannedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Nodes without a supervisor, as on machines of their own. A test can signal them and start them again. */
final class Machines implements AutoCloseable {
    private final ClusterFolder folder;
    private final Duration grace;
    private final List<String> addresses = new ArrayList<>();
    private final Map<String, Process> running = new TreeMap<>();

    Machines(Path dir, Duration grace) {
        this.folder = new ClusterFolder(dir);
        this.grace = grace;
    }

    /** Starts a new cluster of {@code node-1} and so on, and prepares one more node for {@link #start}. */
    Mobula connect(int nodes, int controlNodes) throws Exception {
        addresses.addAll(PlannedNodes.write(folder, nodes + 1, controlNodes).subList(0, nodes));
        start(IntStream.rangeClosed(1, nodes).mapToObj(n -> "node-" + n).toArray(String[]::new));
        return connect();
    }

    Mobula connect() {
        return Mobula.connect(ConnectOptions.to(String.join(",", addresses)).withDirectory(folder.dir()));
    }

    /** Starts the nodes from their folders, and waits until they have joined. */
    void start(String... nodes) throws IOException, InterruptedException {
        JvmCommand small = JvmCommand.small(TestCluster.CLASS_PATH);
        var java = new JvmCommand(
                small.java(),
                small.classPath(),
                JvmCommand.Cache.NODE.beside(small.classPath()),
                List.of("-Xms128m", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
        for (String node : nodes) {
            var arguments = new ArrayList<>(
                    List.of("--until-stdin-ends", "--config", "" + PlannedNodes.settings(folder, node)));
            for (String setting : List.of(
                    "node.termination-grace=" + grace.toSeconds() + "s",
                    "node.flags=[\"-XX:TieredStopAtLevel=1\"]",
                    // A long timeout also delays the end of a program that has lost its cluster.
                    "control.node-timeout=" + (addresses.size() > 1 ? "30s" : "3s"),
                    "api.port=0",
                    "executor.spares=0")) arguments.addAll(List.of("--set", setting));
            running.put(
                    node,
                    new ProcessBuilder(java.running(NodeMain.class.getName(), arguments))
                            .redirectErrorStream(true)
                            .redirectOutput(logFile(node).toFile())
                            .start());
        }
        for (String node : nodes) awaitLine(node, ClusterRun.NODE_IS_UP);
    }

    void awaitLine(String node, String text) throws IOException, InterruptedException {
        while (process(node).isAlive() && !log(node).contains(text)) Thread.sleep(100);
        assertTrue(log(node).contains(text), log(node));
    }

    String log(String node) throws IOException {
        return Files.readString(logFile(node));
    }

    private Path logFile(String node) {
        return folder.dir().resolve(node + ".log");
    }

    Process process(String node) {
        return Objects.requireNonNull(running.get(node));
    }

    /** Sends SIGTERM to the node alone, as Kubernetes does. */
    void signal(String node) {
        process(node).toHandle().destroy();
    }

    /** Sends SIGTERM to all processes of the nodes, as Slurm does. */
    void signalAllProcesses(String... nodes) {
        Stream.of(nodes).flatMap(this::processes).toList().forEach(ProcessHandle::destroy);
    }

    void awaitExit(String... nodes) throws IOException, InterruptedException {
        for (String node : nodes) assertEquals(0, process(node).waitFor(), log(node));
    }

    private Stream<ProcessHandle> processes(String node) {
        return Stream.concat(Stream.of(process(node).toHandle()), process(node).descendants());
    }

    @Override
    public void close() {
        List<ProcessHandle> all =
                running.keySet().stream().flatMap(this::processes).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(process -> process.onExit().join());
    }
}
