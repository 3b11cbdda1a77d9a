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
import io.mobula.call.Token;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.SupervisorState;
import io.mobula.cluster.TestCluster;
import io.mobula.config.ApiConfig;
import io.mobula.config.ConfigSources;
import io.mobula.config.ControlPeer;
import io.mobula.config.MobulaConfig;
import io.mobula.tls.Credentials;
import io.mobula.tls.TokenCertificate;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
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
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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
    private Path temporary;

    @Test
    @Timeout(400)
    void onlyLoopbackListensAndEachPortAndFileNeedsTheTokenOrTheAccount() throws Exception {
        var folder = new ClusterFolder(openFolder());
        String[] settings = {"api.port=0", "executor.spares=0"};
        try (var cluster = TestCluster.start(folder.dir(), TestCluster.WITH_LIBRARY, 1, settings);
                Mobula mobula = cluster.connect()) {
            String token = Files.readString(folder.token()).strip();
            SupervisorState state = SupervisorState.read(folder).orElseThrow();
            assertEquals(PRIVATE, Workflows.on(mobula).start(ECHO, PRIVATE).result());
            var change = mobula.submit(
                    () -> Mobula.current().secrets().set("key", "value").name());
            String refusal = String.valueOf(
                    assertThrows(MobulaException.class, change::get).getMessage());
            assertTrue(refusal.contains("change secrets"), refusal);

            Set<Integer> ports = loopbackPorts(ProcessHandle.of(state.pid()).orElseThrow());
            var api = URI.create(Files.readString(folder.nodeData("node-1").resolve(ApiConfig.URL_FILE))
                    .strip());
            assertTrue(ports.remove(api.getPort()));
            for (String path : List.of("/api/v1/runs", "/metrics"))
                assertEquals(
                        "401 TOKEN_NEEDED",
                        new ApiFixture.Client(api, Map.of()).get(path).problem());

            var config = MobulaConfig.load(
                    ConfigSources.none().withFile(folder.nodes().resolve("node-1.conf")));
            for (ControlPeer node : config.control().nodes())
                for (int port : List.of(node.pekkoPort(), node.raftPort())) {
                    assertTrue(ports.remove(port));
                    assertNeedsTheKey(port, token);
                }

            assertTrue(ports.size() > state.nodes().size(), "the node and its executors: " + ports);
            for (int port : ports) {
                var stranger = ConnectOptions.to(HOST + ":" + port)
                        .withToken("another")
                        .withDirectory(temporary);
                assertEquals(
                        ErrorCode.TOKEN_REFUSED,
                        assertThrows(MobulaException.class, () -> Mobula.connect(stranger))
                                .code());
            }
            assertOthersCannotRead(folder.dir(), PRIVATE, token);
        }
    }

    @Test
    void otherAccountsCannotReadEmbeddedRuns() throws IOException {
        Path folder = openFolder();
        try (Mobula mobula = Mobula.connect(ConnectOptions.embedded().withDirectory(folder))) {
            assertEquals(PRIVATE, Workflows.on(mobula).start(ECHO, PRIVATE).result());
        }
        assertOthersCannotRead(folder, PRIVATE);
    }

    private Path openFolder() throws IOException {
        return Files.setPosixFilePermissions(
                Files.createDirectory(temporary.resolve("mobula")), PosixFilePermissions.fromString("rwxr-xr-x"));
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
    private void assertNeedsTheKey(int port, String token) throws Exception {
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
