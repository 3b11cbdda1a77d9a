package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.cli.Main;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.job.Target;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorState;
import io.mobula.report.ClusterStatus;
import io.mobula.services.StatusService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of node JVMs under their supervisor, as {@code mobula cluster up} starts it. The nodes have no class of the tests: the driver sends them. */
public final class LocalCluster implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration START_LIMIT = Duration.ofMinutes(3);
    private static final int STOP_SECONDS = 20;

    /** The number of times that the supervisor restarts a node within {@link #RESTARTS_WITHIN}. */
    private static final int RESTARTS = 3;

    private static final Duration RESTARTS_WITHIN = Duration.ofMinutes(1);

    /** These nodes end before the optimising compiler would pay for itself. Without it, AES is much slower than ChaCha20. */
    private static final String NODE_FLAGS = """
            node.flags=["-XX:TieredStopAtLevel=1", \
            "-Djdk.tls.server.cipherSuites=TLS_CHACHA20_POLY1305_SHA256,TLS_AES_256_GCM_SHA384"]""";

    /** The setting with which the nodes run the work of all jobs themselves, so that a test waits for no executor. */
    static final String WITHOUT_EXECUTORS = NODE_FLAGS.replace("]", ", \"-Dtests.without-executors=true\"]");

    private record Kill(String node, long nanos) {}

    private final List<Kill> kills = new ArrayList<>();
    private final ClusterFolder folder;
    private final Process supervisor;
    private final Path log;

    private LocalCluster(ClusterFolder folder, Process supervisor, Path log) {
        this.folder = folder;
        this.supervisor = supervisor;
        this.log = log;
    }

    static LocalCluster start(int nodes, List<String> settings) throws Exception {
        return start(nodes, 1, settings);
    }

    /** @param keepers the number of nodes that keep the control log */
    static LocalCluster start(int nodes, int keepers, List<String> settings) throws Exception {
        return start(new ClusterFolder(Files.createTempDirectory("mobula-cluster")), nodes, keepers, settings);
    }

    public static LocalCluster start(ClusterFolder folder, int nodes, int keepers, List<String> settings)
            throws Exception {
        var arguments = new ArrayList<>(List.of("cluster", "up", "--foreground", "--until-stdin-ends"));
        arguments.addAll(List.of("--dir", folder.dir().toString(), "--nodes", Integer.toString(nodes), "--cpus", "2"));
        arguments.addAll(List.of("--control", Integer.toString(keepers)));
        arguments.addAll(List.of("--set", NODE_FLAGS));
        for (String setting : settings) arguments.addAll(List.of("--set", setting));
        Path log = folder.dir().resolve("up.log");
        Process supervisor = new ProcessBuilder(Product.command().running(Main.class.getName(), arguments))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        var cluster = new LocalCluster(folder, supervisor, log);
        try {
            Until.holds("the cluster is up", START_LIMIT, () -> cluster.isReady());
        } catch (Throwable failed) {
            String said = Files.readString(log);
            cluster.close();
            throw new AssertionError("The cluster did not start:\n" + said, failed);
        }
        return cluster;
    }

    private boolean isReady() throws IOException {
        if (!supervisor.isAlive()) throw new AssertionError(Files.readString(log));
        return SupervisorState.read(ClusterFiles.in(folder.dir()))
                .filter(state -> state.phase() == SupervisorState.Phase.READY)
                .isPresent();
    }

    String address() {
        return state().address();
    }

    String addresses() {
        return state().nodes().stream().map(SupervisorState.Node::address).collect(Collectors.joining(","));
    }

    Path dir() {
        return folder.dir();
    }

    /** The address of the control node, in the form of {@code mobula.control.nodes}. */
    String controlNode() {
        return MobulaConfig.load(ConfigSources.none()
                        .withFile(folder.dir().resolve("nodes").resolve("node-1.conf")))
                .control()
                .nodes()
                .getFirst()
                .toString();
    }

    public ConnectOptions options() {
        return ConnectOptions.to(addresses()).withDirectory(dir());
    }

    Mobula connect() {
        return Mobula.connect(options());
    }

    SupervisorState state() {
        return SupervisorState.read(ClusterFiles.in(folder.dir())).orElseThrow();
    }

    /** The node's current process. */
    ProcessHandle process(String node) {
        long pid = state().nodes().stream()
                .filter(candidate -> candidate.name().equals(node))
                .findFirst()
                .orElseThrow()
                .pid();
        return ProcessHandle.of(pid).orElseThrow();
    }

    /** Asks this node for the status of the cluster. */
    ClusterStatus status(String node) throws IOException {
        String address = state().nodes().stream()
                .filter(candidate -> candidate.name().equals(node))
                .findFirst()
                .orElseThrow()
                .address();
        return new StatusService()
                .status(new Target(address, Files.readString(folder.token()).strip(), folder.ca()));
    }

    /** Returns the status of a node. Asks another node, because this one may be dead. */
    Optional<ClusterStatus.Node> figures(String node) throws IOException {
        return status(node.equals("node-1") ? "node-2" : "node-1").nodes().stream()
                .filter(candidate -> candidate.name().equals(node))
                .findFirst();
    }

    /** Returns the node's incarnation. Waits if the node is still restarting. */
    int incarnation(String node) throws Exception {
        return Until.value(node + " is there", LIMIT, () -> figures(node), Optional::isPresent)
                .orElseThrow()
                .incarnation();
    }

    /** Ends the node's process as a crash does; its supervisor starts another. */
    void kill(String node) {
        kills.add(new Kill(node, System.nanoTime()));
        ProcessHandle process = process(node);
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Kills the node, and waits until it has restarted. */
    void replace(String node) throws Exception {
        int before = incarnation(node);
        kill(node);
        awaitReturn(node, before);
    }

    /** Whether any node may be killed once more: its supervisor gives up on one that dies too often. */
    boolean hasRestartsLeft() {
        long since = System.nanoTime() - RESTARTS_WITHIN.toNanos();
        Map<String, Long> lately = kills.stream()
                .filter(kill -> kill.nanos() - since > 0)
                .collect(Collectors.groupingBy(Kill::node, Collectors.counting()));
        return supervisor.isAlive() && lately.values().stream().allMatch(count -> count < RESTARTS);
    }

    /** Waits until the node is up with a later incarnation. */
    void awaitReturn(String node, int after) throws Exception {
        Until.holds(node + " is back after incarnation " + after, LIMIT, () -> {
            try {
                return figures(node)
                        .filter(found -> found.incarnation() > after)
                        .isPresent();
            } catch (RuntimeException noAnswer) {
                return false;
            }
        });
    }

    /** Sends a signal for which Java has no method, such as {@code STOP}. */
    static void signal(String name, ProcessHandle process) throws Exception {
        Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                .inheritIO()
                .start();
        if (!kill.waitFor(10, TimeUnit.SECONDS) || kill.exitValue() != 0)
            throw new AssertionError("kill -" + name + " " + process.pid() + " failed");
    }

    String logOf(String node) throws IOException {
        return Files.readString(folder.logs().resolve(node + ".log"));
    }

    String supervisorLog() throws IOException {
        return Files.readString(log);
    }

    @Override
    public void close() throws IOException {
        List<ProcessHandle> all = supervisor.descendants().toList();
        supervisor.getOutputStream().close();
        supervisor
                .onExit()
                .completeOnTimeout(supervisor, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        supervisor.destroyForcibly().onExit().join();
        all.forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle node : all) node.onExit().join();
        if (Boolean.getBoolean("mobula.test.keep")) return;
        try (Stream<Path> files = Files.walk(folder.dir())) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(file);
        }
    }
}
