package io.mobula.cluster;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.ObjectRef;
import io.mobula.api.error.ActorUnavailableException;
import io.mobula.cli.Main;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.JvmCommand;
import io.mobula.cli.control.ControlSource;
import io.mobula.cli.job.Target;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorState;
import io.mobula.services.ControlService;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster of node JVMs under their supervisor. The nodes have no class of the tests or of this library: the driver sends them. */
public final class TestCluster implements AutoCloseable {
    private static final long START_SECONDS = 180;
    private static final int STOP_SECONDS = 20;
    private static final Duration DRAIN = Duration.ofMinutes(2);
    private static final int MAX_LOG_LINES = 100;
    private static final long LOOK_EVERY_MILLIS = 20;

    /**
     * These nodes end before the optimising compiler would pay for itself. Without that compiler, Java does not use the
     * processor's instructions for AES, so ChaCha20 is several times as fast.
     */
    private static final String NODE_FLAGS = """
            node.flags=["-XX:TieredStopAtLevel=1", \
            "-Djdk.tls.server.cipherSuites=TLS_CHACHA20_POLY1305_SHA256,TLS_AES_256_GCM_SHA384"]""";

    /** The jars that are delivered, if {@code tests.product} names them; else the build's folders, without this library. */
    public static final String CLASS_PATH = System.getProperty("tests.product", without(".*ml-lib.*", withoutTests()));

    /** Like {@link #CLASS_PATH}, but always with this library. */
    public static final String WITH_LIBRARY = System.getProperty("tests.product", withoutTests());

    private final ClusterFolder folder;
    private final Process supervisor;
    private final int nodes;

    private TestCluster(ClusterFolder folder, Process supervisor, int nodes) {
        this.folder = folder;
        this.supervisor = supervisor;
        this.nodes = nodes;
    }

    /** @param settings settings for all nodes, such as {@code mobula.control.node-timeout=1500 ms} */
    public static TestCluster start(int nodes, String... settings) throws Exception {
        return start(Files.createTempDirectory("mobula-ml"), CLASS_PATH, nodes, settings);
    }

    /**
     * Starts a cluster in a folder that may contain the state of an earlier one. {@link #close} deletes the folder.
     */
    public static TestCluster start(Path dir, String classPath, int nodes, String... settings) throws Exception {
        return start(dir, classPath, nodes, List.of(), settings);
    }

    /** @param options more options of {@code cluster up} */
    public static TestCluster start(Path dir, String classPath, int nodes, List<String> options, String... settings)
            throws Exception {
        return start(dir, classPath, nodes, options, Map.of(), settings);
    }

    /** @param variables more environment variables of the nodes */
    public static TestCluster start(
            Path dir,
            String classPath,
            int nodes,
            List<String> options,
            Map<String, String> variables,
            String... settings)
            throws Exception {
        var folder = new ClusterFolder(dir);
        Path log = folder.dir().resolve("up.log");
        var arguments = new ArrayList<>(List.of("cluster", "up", "--foreground", "--until-stdin-ends"));
        arguments.addAll(List.of("--dir", folder.dir().toString(), "--nodes", Integer.toString(nodes), "--cpus", "2"));
        arguments.addAll(options);
        arguments.addAll(List.of("--set", NODE_FLAGS));
        for (String setting : settings) arguments.addAll(List.of("--set", setting));
        var builder = new ProcessBuilder(JvmCommand.small(classPath).running(Main.class.getName(), arguments));
        builder.environment().putAll(variables);
        Process supervisor =
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        TestCluster cluster = new TestCluster(folder, supervisor, nodes);
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!cluster.isReady()) {
            if (!supervisor.isAlive() || System.nanoTime() > endNanos) {
                String said = Files.readString(log);
                cluster.close();
                throw new AssertionError("The cluster did not start:\n" + said);
            }
            Thread.sleep(LOOK_EVERY_MILLIS);
        }
        return cluster;
    }

    /** Returns the answer to a call that may run twice. Repeats the call while its actor restarts. */
    public static <R> R whenRestarted(Supplier<ObjectRef<R>> call) throws InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            try {
                return call.get().get(Duration.ofSeconds(START_SECONDS));
            } catch (ActorUnavailableException restarting) {
                if (System.nanoTime() > endNanos) throw restarting;
                Thread.sleep(LOOK_EVERY_MILLIS);
            }
        }
    }

    private static String withoutTests() {
        return without(".*(test-classes/?|-tests\\.jar)", System.getProperty("java.class.path"));
    }

    private static String without(String pattern, String classPath) {
        return Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty() && !entry.matches(pattern))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private boolean isReady() throws IOException {
        return SupervisorState.read(ClusterFiles.in(folder.dir()))
                .filter(state -> state.pid() == supervisor.pid() && state.phase() == SupervisorState.Phase.READY)
                .isPresent();
    }

    public Path dir() {
        return folder.dir();
    }

    public ConnectOptions options() throws IOException {
        String addresses = SupervisorState.read(ClusterFiles.in(folder.dir())).orElseThrow().nodes().stream()
                .map(SupervisorState.Node::address)
                .collect(Collectors.joining(","));
        return ConnectOptions.to(addresses).withDirectory(folder.dir());
    }

    /** Connects, and waits until all nodes are up, including those that an earlier test has killed. */
    public Mobula connect() throws IOException, InterruptedException {
        Mobula mobula = Mobula.connect(options());
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (mobula.cluster().nodes().size() < nodes) {
            if (System.nanoTime() > endNanos)
                throw new AssertionError("only " + mobula.cluster().nodes());
            Thread.sleep(LOOK_EVERY_MILLIS);
        }
        return mobula;
    }

    /** Ends the node's process and those of its jobs, as a crash of its machine would; its supervisor starts another node. */
    public void kill(String node) throws IOException {
        ProcessHandle process = process(node);
        List<ProcessHandle> executors = process.descendants().toList();
        process.destroyForcibly();
        executors.forEach(ProcessHandle::destroyForcibly);
    }

    /** Like {@link #kill}, but the supervisor starts no other node until the result is closed. */
    public AutoCloseable keepDead(String node) throws IOException, InterruptedException {
        ProcessSignals.send("STOP", supervisor);
        kill(node);
        return () -> ProcessSignals.send("CONT", supervisor);
    }

    /** Ends the processes of the node's jobs. The node lives on. */
    public void killExecutors(String node) throws IOException {
        process(node).descendants().toList().forEach(ProcessHandle::destroyForcibly);
    }

    /** Kills the supervisor and all its processes at once, as a power cut would. Returns the cluster's folder. */
    public Path killAll() {
        List<ProcessHandle> all = Stream.concat(Stream.of(supervisor.toHandle()), supervisor.descendants())
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle process : all) process.onExit().join();
        return folder.dir();
    }

    public List<SupervisorState.Node> nodes() {
        return SupervisorState.read(ClusterFiles.in(folder.dir())).orElseThrow().nodes();
    }

    /** Runs a command of {@code mobula} for the cluster in this folder. Returns its output, and throws if it fails. */
    public static String command(Path dir, String... arguments) throws IOException, InterruptedException {
        Process process =
                tool(dir, CLASS_PATH, arguments).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) throw new AssertionError(List.of(arguments) + " failed:\n" + output);
        return output;
    }

    /** Prepares a command of {@code mobula} for this cluster, with the commands that this library adds. */
    public ProcessBuilder tool(String... arguments) {
        return tool(folder.dir(), WITH_LIBRARY, arguments);
    }

    private static ProcessBuilder tool(Path dir, String classPath, String... arguments) {
        var builder = new ProcessBuilder(JvmCommand.small(classPath).running(Main.class.getName(), List.of(arguments)));
        builder.environment().remove("MOBULA_ADDRESS");
        builder.environment().put("MOBULA_DIR", dir.toString());
        return builder;
    }

    public SupervisorState.Node node(String name) {
        return nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public ProcessHandle process(String node) {
        return ProcessHandle.of(node(node).pid()).orElseThrow();
    }

    /** Drains the node for a restart. Returns when its old process has ended. */
    public void restart(String node) throws Exception {
        ProcessHandle process = process(node);
        String other = SupervisorState.read(ClusterFiles.in(folder.dir())).orElseThrow().nodes().stream()
                .filter(candidate -> !candidate.name().equals(node))
                .findFirst()
                .orElseThrow()
                .address();
        var target = new Target(other, Files.readString(folder.token()).strip(), folder.ca());
        new ControlService().drain(target, node, ControlSource.Aim.RESTART, DRAIN);
        process.onExit().get(DRAIN.toSeconds() + STOP_SECONDS, TimeUnit.SECONDS);
    }

    /** Ends all processes as {@code cluster down} does. Returns the folder, on which {@link #start(Path, String, int, String...)} continues. */
    public Path stop() throws IOException {
        List<ProcessHandle> all = supervisor.descendants().toList();
        supervisor.getOutputStream().close();
        supervisor
                .onExit()
                .completeOnTimeout(supervisor, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        supervisor.destroyForcibly().onExit().join();
        all.forEach(ProcessHandle::destroyForcibly);
        for (ProcessHandle node : all) node.onExit().join();
        return folder.dir();
    }

    /** A failed test often needs the end of the nodes' logs, which {@link #close} deletes. */
    private void printLogs() throws IOException {
        for (int i = 1; i <= nodes; i++) {
            Path log = folder.logs().resolve("node-" + i + ".log");
            List<String> lines = Files.exists(log) ? Files.readAllLines(log, StandardCharsets.ISO_8859_1) : List.of();
            for (String line : lines.subList(Math.max(0, lines.size() - MAX_LOG_LINES), lines.size()))
                System.out.println(log.getFileName() + ": " + line);
        }
    }

    @Override
    public void close() throws IOException {
        printLogs();
        Path dir = stop();
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_SECONDS);
        while (true) {
            try (Stream<Path> files = Files.walk(dir)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(file);
                return;
            } catch (DirectoryNotEmptyException | UncheckedIOException changed) {
                // An executor that was started during the stop writes files until it notices the end of its node.
                if (System.nanoTime() - endNanos > 0) throw changed;
            }
        }
    }
}
