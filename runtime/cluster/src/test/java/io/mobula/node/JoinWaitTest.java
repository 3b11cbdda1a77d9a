package io.mobula.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.attach.client.StatusClient;
import io.mobula.call.Access;
import io.mobula.call.Address;
import io.mobula.call.ConfiguredSockets;
import io.mobula.call.Token;
import io.mobula.config.ConfigSources;
import io.mobula.config.MobulaConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinWaitTest {
    private static final String TOKEN = "secret-of-the-test";

    @TempDir
    private Path dir;

    @Test
    void aWaitingNodeNamesItsControlNodeToThoseWithTheTokenAndThenFreesItsPort() throws IOException {
        try (SocketChannel notListening =
                SocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            int silent = notListening.socket().getLocalPort();
            NodeSetup setup = worker("first@127.0.0.1:" + silent + ":1");
            try (JoinWait wait = JoinWait.begin(setup)) {
                wait.listen();
                String message = ask(setup, TOKEN).getMessage();
                assertTrue(
                        message.contains(
                                "second waits for its control nodes: first does not answer at 127.0.0.1:" + silent),
                        message);
                assertEquals(ErrorCode.TOKEN_REFUSED, ask(setup, "another").code());
            }
            setup.place().sockets().close();
        }
    }

    private NodeSetup worker(String controlNode) throws IOException {
        int port;
        // Outgoing connections never take a port of this range.
        try (ServerSocketChannel probe =
                new ConfiguredSockets(19_000, 19_999, Optional.empty()).listen("127.0.0.1", 1)) {
            port = probe.socket().getLocalPort();
        }
        Path token = Files.writeString(Files.createTempFile(dir, "token", ""), TOKEN);
        return NodeSetup.ofNode(MobulaConfig.load(ConfigSources.none()
                .withOverrides(List.of(
                        "cluster.id=" + UUID.randomUUID(),
                        "cluster.token-file=" + token,
                        "node.name=second",
                        "node.port=" + port,
                        "node.unix-socket=off",
                        "node.data-dir=" + dir,
                        "control.nodes=[\"" + controlNode + "\"]"))));
    }

    private static ConnectionException ask(NodeSetup setup, String token) {
        Address node = Address.parse(setup.place().address());
        return assertThrows(
                ConnectionException.class,
                () -> StatusClient.view(node, Access.of(Token.of(token)), Duration.ofMinutes(1)));
    }
}
