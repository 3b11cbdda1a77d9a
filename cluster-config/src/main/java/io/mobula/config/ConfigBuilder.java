package io.mobula.config;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** Creates the configuration records from the merged settings and checks the range of each value. The comments in {@code reference.conf} describe the same ranges for users. */
final class ConfigBuilder {
    private static final long KIB = 1024;
    private static final long MIB = 1024 * KIB;
    private static final long GIB = 1024 * MIB;
    private static final long TIB = 1024 * GIB;

    private static final Range<Integer> PORT = Range.of(0, 65_535);
    private static final Pattern NODE_NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");
    private static final Pattern LABEL_PART = Pattern.compile("[A-Za-z0-9._/-]{1,64}");
    private static final List<Integer> REPLICA_COUNTS = List.of(0, 1, 3, 5);
    /** Longest path of a Unix socket. The operating systems allow 108 bytes on Linux and 104 on macOS, including the final zero. */
    private static final int MAX_SOCKET_PATH_BYTES = 100;

    /** The file system in memory on Linux. */
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private static final long SPILL_PER_MEMORY = 10;

    private final SettingReader values;
    private final Machine machine;

    ConfigBuilder(SettingReader values, Machine machine) {
        this.values = values;
        this.machine = machine;
    }

    /** @param sources stored in the result */
    MobulaConfig read(ConfigSources sources) {
        NodeConfig node = node();
        CallConfig call = call();
        ClusterConfig cluster = cluster();
        ExecutorConfig executor = executor(node);
        ControlConfig control = control(node);
        TlsConfig tls = tls(node);
        return new MobulaConfig(
                cluster,
                node,
                executor,
                control,
                call,
                store(call, node.dataDir()),
                driver(control),
                new PlacementConfig(values.duration(
                        "placement.infeasible-grace", Range.time(Duration.ofMillis(100), Duration.ofHours(1)))),
                new TaskConfig(values.bytes("task.lineage-bytes", Range.bytes(0, TIB))),
                new CodeConfig(
                        values.isAuto("code.cache-dir")
                                ? node.dataDir().resolve("code")
                                : values.path("code.cache-dir"),
                        values.bytes("code.capacity", Range.bytes(64 * MIB, 64 * TIB))),
                durable(node),
                jobs(),
                tls,
                ApiSettings.read(values, node, tls),
                MonitoringConfig.read(values),
                values.notes(),
                sources);
    }

    private DurableConfig durable(NodeConfig node) {
        return new DurableConfig(
                values.isAuto("durable.folder") ? node.dataDir().resolve("durable") : values.path("durable.folder"),
                values.bytes("durable.capacity", Range.bytes(0, 1024 * TIB)),
                values.bytes("durable.min-free", Range.bytes(0, 64 * TIB)),
                values.duration("durable.unclaimed", Range.time(Duration.ofMinutes(1), Duration.ofDays(30))));
    }

    private JobsConfig jobs() {
        return new JobsConfig(
                values.integer("jobs.max-running", Range.of(0, 1_000)),
                values.bytes("jobs.driver-heap", Range.bytes(16 * MIB, TIB)),
                values.bytes("jobs.output", Range.bytes(64 * KIB, TIB)),
                values.integer("jobs.kept", Range.of(1, 10_000)),
                values.bytes("jobs.kept-bytes", Range.bytes(MIB, 64 * TIB)),
                values.bytes("jobs.task-output", Range.bytes(64 * KIB, TIB)),
                values.bytes("jobs.task-output-total", Range.bytes(MIB, 64 * TIB)),
                values.number("jobs.quota", Range.of(0.001, 1.0)));
    }

    private ClusterConfig cluster() {
        return new ClusterConfig(
                clusterId(),
                values.is("cluster.token-file", "")
                        ? Optional.empty()
                        : Optional.of(values.path("cluster.token-file")));
    }

    private Optional<UUID> clusterId() {
        if (values.is("cluster.id", "")) return Optional.empty();
        try {
            return Optional.of(UUID.fromString(values.text("cluster.id")));
        } catch (IllegalArgumentException malformed) {
            values.refuse(
                    "cluster.id",
                    "which is not a UUID. Use the id that `mobula cluster init` wrote into cluster.conf.");
            return Optional.empty();
        }
    }

    private NodeConfig node() {
        Path dataDir = values.path("node.data-dir");
        String name = nodeName();
        String host = values.isAuto("node.host") ? machine.address().get() : values.text("node.host");
        return new NodeConfig(
                name,
                host,
                values.integer("node.port", PORT),
                portRange(host),
                unixSocket(dataDir),
                dataDir,
                values.isAuto("node.cpus") ? machine.cpus() : values.number("node.cpus", Range.of(0.01, 4096.0)),
                values.isAuto("node.memory")
                        ? machine.memoryBytes() / 2
                        : values.bytes("node.memory", Range.bytes(0, 64 * TIB)),
                values.bytes("node.heap", Range.bytes(64 * MIB, TIB)),
                values.texts("node.flags"),
                values.amounts("node.resources", Range.of(0.0, 1_000_000.0)),
                values.named(
                        "node.labels",
                        LABEL_PART,
                        "which is not a valid label. Use 1 to 64 letters, digits, '.', '_', '-' or '/' for the name and the"
                                + " value."),
                values.duration("node.termination-grace", Range.time(Duration.ofSeconds(1), Duration.ofDays(1))));
    }

    private PortRange portRange(String host) {
        String key = "node.port-range";
        if (values.isAuto(key)) return Hosts.isLoopback(host) ? PortRange.ANY : PortRange.DEFAULT;
        if (values.is(key, "any")) return PortRange.ANY;
        Optional<PortRange> range = PortRange.parse(values.text(key));
        if (range.isEmpty() && !values.isRefused(key))
            values.refuse(
                    key, "which is not a range of ports. Write FIRST-LAST with ports from 1024 to 65535, or any.");
        return range.orElse(PortRange.ANY);
    }

    private String nodeName() {
        if (values.isAuto("node.name")) return machine.hostName();
        String name = values.text("node.name");
        if (!NODE_NAME.matcher(name).matches()) {
            values.refuse("node.name", "which is not a valid name. Use 1 to 64 letters, digits, '.', '_' or '-'.");
        }
        return name;
    }

    private Optional<Path> unixSocket(Path dataDir) {
        String key = "node.unix-socket";
        if (values.is(key, "off")) return Optional.empty();
        if (values.isAuto(key)) {
            Path derived = dataDir.resolve("node.sock");
            return fitsSocket(derived) ? Optional.of(derived) : Optional.empty();
        }
        Path path = values.path(key);
        if (!fitsSocket(path)) {
            values.refuse(
                    key,
                    "which is longer than " + MAX_SOCKET_PATH_BYTES
                            + " bytes, the limit for the path of a socket. Choose a shorter path.");
        }
        return Optional.of(path);
    }

    private static boolean fitsSocket(Path path) {
        return path.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SOCKET_PATH_BYTES;
    }

    private TlsConfig tls(NodeConfig node) {
        String key = "tls.mode";
        boolean named = !values.is("tls.ca", "");
        boolean beyond = !Hosts.isLoopback(node.host());
        Optional<TlsConfig.Files> files = named ? Optional.of(tlsFiles(node)) : Optional.empty();
        if (values.is(key, "off")) return new TlsConfig(false, false, files);
        boolean always = values.is(key, "on");
        if (!always && !values.isAuto(key)) {
            values.refuse(key, "which is not a mode. Allowed are auto, on and off.");
        } else if (always && !named) {
            values.refuse(
                    key,
                    "but tls.ca is not set. Make certificates with `mobula cluster init` and set tls.ca to the CA's file.");
        } else if (beyond && !named) {
            values.refuse(
                    "node.host",
                    "so other machines can reach this node (at " + node.host()
                            + "), but it has no certificates for TLS. Make them with `mobula cluster init` and set"
                            + " tls.ca, or turn TLS off with tls.mode = off.");
        }
        return new TlsConfig(named && (always || beyond), true, files);
    }

    private TlsConfig.Files tlsFiles(NodeConfig node) {
        Path ca = values.path("tls.ca");
        return new TlsConfig.Files(
                ca,
                values.isAuto("tls.certificate")
                        ? ca.resolveSibling(node.name() + ".crt")
                        : values.path("tls.certificate"),
                values.isAuto("tls.key") ? ca.resolveSibling(node.name() + ".key") : values.path("tls.key"));
    }

    private ExecutorConfig executor(NodeConfig node) {
        return new ExecutorConfig(
                values.isAuto("executor.heap")
                        ? node.heapBytes()
                        : values.bytes("executor.heap", Range.bytes(64 * MIB, TIB)),
                values.texts("executor.flags"),
                values.integer("executor.niceness", Range.of(0, 19)),
                values.integer("executor.spares", Range.of(0, 16)),
                values.duration("executor.keep", Range.time(Duration.ZERO, Duration.ofDays(1))),
                values.duration("executor.interrupt-grace", Range.time(Duration.ofMillis(100), Duration.ofHours(1))),
                values.number("executor.memory-floor", Range.of(0.0, 0.5)),
                containerEngine(),
                values.isOn("executor.container-limits"),
                accounts());
    }

    private Map<String, String> accounts() {
        String key = "executor.accounts";
        Map<String, String> accounts =
                values.named(key, NODE_NAME, "which is not a project with an account. Write sales = mobula-sales.");
        if (!accounts.isEmpty() && !accounts.containsKey("default"))
            values.refuse(key, "which has no entry for default. Add one: projects without an entry use it too.");
        return accounts;
    }

    private Optional<String> containerEngine() {
        String key = "executor.container-engine";
        if (values.isAuto(key)) return Optional.empty();
        String program = values.text(key);
        if (!program.matches("((/.*)?/)?(podman|docker|apptainer|kubectl)") && !values.isRefused(key))
            values.refuse(key, "which is not podman, docker, apptainer, kubectl or the absolute path of one of them.");
        return Optional.of(program);
    }

    private ControlConfig control(NodeConfig node) {
        String key = "control.nodes";
        List<ControlPeer> peers = new ArrayList<>();
        List<String> texts = values.texts(key);
        for (String text : texts) {
            ControlPeer.parse(text)
                    .ifPresentOrElse(
                            peers::add,
                            () -> values.refuse(
                                    key,
                                    "but \"" + text + "\" in it is not a node. Write name@host:pekko-port:raft-port."));
        }
        if (!REPLICA_COUNTS.contains(texts.size())) {
            values.refuse(key, "but 1, 3 or 5 nodes must keep the control log. List that many nodes.");
        }
        if (peers.stream().map(ControlPeer::name).distinct().count() != peers.size()) {
            values.refuse(key, "which contains a name twice. Give each node its own name.");
        }
        boolean keeper =
                peers.isEmpty() || peers.stream().anyMatch(peer -> peer.name().equals(node.name()));
        return new ControlConfig(
                peers,
                keeper,
                values.integer("control.pekko-port", PORT),
                values.integer("control.raft-port", PORT),
                values.duration("control.node-timeout", Range.time(Duration.ofMillis(500), Duration.ofMinutes(10))),
                values.duration(
                        "control.heartbeat-interval", Range.time(Duration.ofMillis(100), Duration.ofSeconds(10))),
                values.duration("control.gossip-interval", Range.time(Duration.ofMillis(500), Duration.ofMinutes(10))));
    }

    private CallConfig call() {
        return new CallConfig(
                values.bytes("call.window", Range.bytes(MIB, 4 * GIB)),
                Math.toIntExact(values.bytes("call.max-frame", Range.bytes(64 * KIB, 256 * MIB))));
    }

    private StoreConfig store(CallConfig call, Path dataDir) {
        long memory = values.isAuto("store.memory")
                ? Math.max(16 * MIB, machine.memoryBytes() / 4)
                : values.bytes("store.memory", Range.bytes(16 * MIB, 64 * TIB));
        return new StoreConfig(
                memory,
                inOneFrame("store.inline-limit", Range.bytes(0, MIB), call),
                values.number("store.argument-share", Range.of(0.1, 0.95)),
                arenaFolder(),
                values.duration("store.wait", Range.time(Duration.ZERO, Duration.ofHours(1))),
                new StoreConfig.Spill(
                        spillFolders(dataDir),
                        values.isAuto("store.spill.capacity")
                                ? SPILL_PER_MEMORY * memory
                                : values.bytes("store.spill.capacity", Range.bytes(0, 1024 * TIB))));
    }

    private Optional<Path> arenaFolder() {
        if (values.is("store.arena", "off")) return Optional.empty();
        return Optional.of(values.isAuto("store.arena") ? SHARED_MEMORY : values.path("store.arena"));
    }

    private List<Path> spillFolders(Path dataDir) {
        String key = "store.spill.folders";
        if (values.isAuto(key)) return List.of(dataDir.resolve("spill"));
        List<Path> folders = values.paths(key);
        if (folders.isEmpty() && !values.isRefused(key))
            values.refuse(
                    key,
                    "which contains no folder. Add one, or set store.spill.capacity = 0 to keep no objects on disk.");
        return folders;
    }

    private int inOneFrame(String key, Range<Long> range, CallConfig call) {
        long size = values.bytes(key, range);
        boolean comparable = !values.isRefused("call.max-frame") && !values.isRefused(key);
        if (comparable && size > call.maxFrameBytes()) {
            values.refuse(
                    key,
                    "which is more than call.max-frame (" + call.maxFrameBytes()
                            + " bytes). Lower it, or raise call.max-frame.");
        }
        return Math.toIntExact(size);
    }

    private DriverConfig driver(ControlConfig control) {
        return new DriverConfig(
                values.isAuto("driver.grace")
                        ? DriverConfig.graceFor(control.nodeTimeout())
                        : values.duration("driver.grace", Range.time(Duration.ofSeconds(1), Duration.ofHours(1))),
                values.bytes("driver.submit-queue-bytes", Range.bytes(MIB, 16 * GIB)));
    }
}
