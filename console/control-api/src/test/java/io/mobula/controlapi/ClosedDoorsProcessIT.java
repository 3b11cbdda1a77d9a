package io.mobula.controlapi;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.ConnectOptions;
import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.system.Account;
import io.mobula.call.Token;
import io.mobula.cli.Main;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cluster.TestCluster;
import io.mobula.config.ApiConfig;
import io.mobula.config.ConfigSources;
import io.mobula.config.ControlPeer;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.SupervisorState;
import io.mobula.tls.Credentials;
import io.mobula.tls.TokenCertificate;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A cluster on one machine with default settings, as it looks to someone who lacks its token. */
@EnabledOnOs(OS.LINUX)
class ClosedDoorsProcessIT {
    private static final String PRIVATE = "a private input";
    private static final String HOST = "127.0.0.1";
    private static final String LISTENING = "0A";

    /** 127.0.0.1, as the kernel lists it for IPv4 and for IPv6. */
    private static final Set<String> LOOPBACK = Set.of("0100007F", "0000000000000000FFFF00000100007F");

    private static final Workflow<String, String> ECHO = Workflow.durable("echo", String.class, (w, text) -> {
        System.out.println(text);
        return w.task("echo", () -> text);
    });

    @TempDir
    private static Path temporary;

    private static TestCluster cluster;
    private static Mobula mobula;
    private static ClusterFolder folder;
    private static String token;
    private static SupervisorState state;
    private static URI api;

    /** The folders around the cluster are open, so that only Mobula's own modes protect it. */
    @BeforeAll
    @Timeout(400)
    static void start() throws Exception {
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        folder = new ClusterFolder(openFolder("mobula"));
        cluster = TestCluster.start(
                folder.dir(),
                TestCluster.WITH_LIBRARY,
                1,
                List.of(),
                Map.of("JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=" + openFolder("tmp")),
                "api.port=0",
                "executor.spares=0");
        mobula = cluster.connect();
        assertEquals(PRIVATE, Workflows.on(mobula).start(ECHO, PRIVATE).result());
        token = Files.readString(folder.token()).strip();
        state = SupervisorState.read(ClusterFiles.in(folder.dir())).orElseThrow();
        api = URI.create(Files.readString(folder.nodeData("node-1").resolve(ApiConfig.URL_FILE))
                .strip());
    }

    @AfterAll
    static void stop() throws Exception {
        try (var _ = cluster) {
            if (mobula != null) mobula.close();
        }
    }

    @Test
    void onlyLoopbackListensAndEachPortAndFileNeedsTheTokenOrTheAccount() throws Exception {
        var change = mobula.submit(
                () -> Mobula.current().secrets().set("key", "value").name());
        String refusal =
                String.valueOf(assertThrows(MobulaException.class, change::get).getMessage());
        assertTrue(refusal.contains("change secrets"), refusal);

        Set<Integer> ports = loopbackPorts(ProcessHandle.of(state.pid()).orElseThrow());
        assertTrue(ports.remove(api.getPort()));
        for (String path : List.of("/api/v1/runs", "/metrics"))
            assertEquals(
                    "401 TOKEN_NEEDED",
                    new ApiFixture.Client(api, Map.of()).get(path).problem());

        var config =
                MobulaConfig.load(ConfigSources.none().withFile(folder.nodes().resolve("node-1.conf")));
        for (ControlPeer node : config.control().nodes())
            for (int port : List.of(node.pekkoPort(), node.raftPort())) {
                assertTrue(ports.remove(port));
                assertNeedsTheKey(port);
            }

        assertTrue(ports.size() > state.nodes().size(), "the node and its executors: " + ports);
        for (int port : ports) {
            var stranger =
                    ConnectOptions.to(HOST + ":" + port).withToken("another").withDirectory(temporary);
            assertEquals(
                    ErrorCode.TOKEN_REFUSED,
                    assertThrows(MobulaException.class, () -> Mobula.connect(stranger))
                            .code());
        }
        assertOthersCannotRead(folder.dir(), PRIVATE, token);
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void anotherAccountCanNeitherReadNorSteerTheCluster() throws Exception {
        String request = "exec 3<>/dev/tcp/%s/%d; echo -e 'GET /api/v1/runs HTTP/1.0\\r\\n\\r' >&3; head -1 <&3"
                .formatted(HOST, api.getPort());
        String answer = asNobody(List.of("bash", "-c", request));
        assertTrue(answer.contains(" 401 "), answer);

        ProcessHandle supervisor = ProcessHandle.of(state.pid()).orElseThrow();
        var paths = new TreeSet<String>();
        var commandLines = new ArrayList<>(List.of("cat"));
        for (ProcessHandle process :
                Stream.concat(Stream.of(supervisor), supervisor.descendants()).toList()) {
            paths.addAll(sharedMemoryAndSockets(process));
            paths.add("/proc/" + process.pid() + "/environ");
            commandLines.add("/proc/" + process.pid() + "/cmdline");
        }
        assertTrue(paths.stream().anyMatch(path -> path.startsWith("/dev/shm/")), paths::toString);
        for (Path top : List.of(folder.dir(), temporary.resolve("tmp"))) paths.addAll(contents(top));
        String control = Files.writeString(temporary.resolve("open"), "").toString();
        Files.setPosixFilePermissions(Path.of(control), PosixFilePermissions.fromString("rw-r--r--"));
        paths.add(control);

        var listUsable =
                new ArrayList<>(List.of("sh", "-c", "for f; do [ -r \"$f\" -o -w \"$f\" ] && echo \"$f\"; done", "-"));
        listUsable.addAll(paths);
        assertEquals(List.of(control), asNobody(listUsable).lines().toList());

        String visible = asNobody(commandLines);
        assertTrue(visible.contains(folder.dir().toString()), visible);
        assertFalse(visible.contains(token) || visible.matches("(?s).*mobula_[\\w-]{20}.*"), visible);

        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var tool = List.of(
                java,
                "-XX:-UsePerfData",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                readableCopy(TestCluster.CLASS_PATH),
                Main.class.getName());
        for (var refusal : Map.of("status", "TOKEN_REFUSED", "cluster down", "no permission")
                .entrySet()) {
            String said = asNobody(
                    Stream.concat(tool.stream(), Stream.of(refusal.getKey().split(" ", 0)))
                            .toList());
            assertTrue(said.contains(refusal.getValue()), said);
        }
        assertEquals(1, mobula.submit(() -> 1).get());
    }

    /** Returns the output and the errors of a command that has this cluster's folder and address, and a wrong token. */
    private static String asNobody(List<String> command) throws IOException {
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "MOBULA_DIR", folder.dir().toString(),
                        "MOBULA_ADDRESS", state.nodes().getFirst().address(),
                        "MOBULA_TOKEN", "another"));
        try (var output = Account.find("nobody").applyTo(builder).start().getInputStream()) {
            return new String(output.readAllBytes(), ISO_8859_1);
        }
    }

    /** The build may lie in root's home folder. */
    private static String readableCopy(String classPath) throws IOException, InterruptedException {
        Path copy = openFolder("classes");
        List<String> entries = Stream.of(classPath.split(":", 0))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .toList();
        var command = new ArrayList<>(
                List.of("sh", "-c", "cp -rL --parents \"$@\" \"$0\"; chmod -R a+rX \"$0\"", copy.toString()));
        command.addAll(entries);
        assertEquals(0, new ProcessBuilder(command).start().waitFor());
        return entries.stream().map(entry -> copy + entry).collect(Collectors.joining(":"));
    }

    /** Unlike {@code Files.walk}, it bears files that vanish. */
    private static List<String> contents(Path top) {
        var all = new ArrayList<String>();
        File[] entries = top.toFile().listFiles();
        for (File entry : entries == null ? new File[0] : entries) {
            if (Files.isSymbolicLink(entry.toPath())) continue;
            all.add(entry.toString());
            all.addAll(contents(entry.toPath()));
        }
        return all;
    }

    private static List<String> sharedMemoryAndSockets(ProcessHandle process) throws IOException {
        List<String> open = openFiles(process);
        Stream<String> sockets = Files.readAllLines(Path.of("/proc/net/unix"), ISO_8859_1).stream()
                .map(line -> line.split(" +", 8))
                .filter(fields -> fields.length == 8 && open.contains("socket:[" + fields[6] + "]"))
                .map(fields -> fields[7]);
        return Stream.concat(sockets, open.stream().filter(file -> file.startsWith("/dev/shm/")))
                .toList();
    }

    @Test
    void otherAccountsCannotReadEmbeddedRuns() throws IOException {
        Path own = openFolder("embedded");
        try (Mobula embedded = Mobula.connect(ConnectOptions.embedded().withDirectory(own))) {
            assertEquals(PRIVATE, Workflows.on(embedded).start(ECHO, PRIVATE).result());
        }
        assertOthersCannotRead(own, PRIVATE);
    }

    private static Path openFolder(String name) throws IOException {
        return Files.setPosixFilePermissions(
                Files.createDirectory(temporary.resolve(name)), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** The ports on which the descendants of this process listen. Fails if one has another address than loopback. */
    private static Set<Integer> loopbackPorts(ProcessHandle supervisor) throws IOException {
        var files = new HashSet<String>();
        for (ProcessHandle process : supervisor.descendants().toList()) files.addAll(openFiles(process));
        var ports = new TreeSet<Integer>();
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6")))
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] fields = line.strip().split("\\s+", -1);
                if (!fields[3].equals(LISTENING) || !files.contains("socket:[" + fields[9] + "]")) continue;
                String[] address = fields[1].split(":", -1);
                assertTrue(LOOPBACK.contains(address[0]), line);
                ports.add(Integer.parseInt(address[1], 16));
            }
        return ports;
    }

    private static List<String> openFiles(ProcessHandle process) {
        var targets = new ArrayList<String>();
        String[] descriptors =
                Path.of("/proc/" + process.pid() + "/fd").toFile().list();
        for (String descriptor : descriptors == null ? new String[0] : descriptors) {
            try {
                targets.add(Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/fd/" + descriptor))
                        .toString());
            } catch (IOException closedMeanwhile) {
                // It does not listen, then.
            }
        }
        return targets;
    }

    /** The client verifies the server, but has no key of its own. A server that admits it would wait or answer. */
    private void assertNeedsTheKey(int port) throws Exception {
        byte[] certificate = TokenCertificate.credentials(Token.of(token)::authenticate, HOST)
                .authorities()
                .getFirst()
                .getEncoded();
        Path ca = Files.writeString(
                temporary.resolve("ca.crt"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(certificate)));
        try (SSLSocket socket =
                Credentials.ofClient(ca).dialingSocket(new Socket(InetAddress.ofLiteral(HOST), port), HOST, port)) {
            socket.startHandshake();
            assertEquals(-1, socket.getInputStream().read());
        } catch (IOException refused) {
            assertFalse(String.valueOf(refused.getMessage()).contains("PKIX"), refused::toString);
        }
    }

    private static void assertOthersCannotRead(Path path, String... texts) throws IOException {
        var mode = Files.getPosixFilePermissions(path);
        if (Files.isDirectory(path) && mode.contains(OTHERS_EXECUTE)) {
            try (Stream<Path> entries = Files.list(path)) {
                for (Path entry : entries.toList()) assertOthersCannotRead(entry, texts);
            }
        } else if (Files.isRegularFile(path) && mode.contains(OTHERS_READ)) {
            for (String text : texts)
                assertFalse(Files.readString(path, ISO_8859_1).contains(text), path::toString);
        }
    }
}
