package io.mobula.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.cli.certificate.TestAuthority;
import io.mobula.tls.Credentials;
import io.mobula.tls.TlsRefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfiguredSocketsTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path dir;

    private static ConfiguredSockets range(int first, int last) {
        return new ConfiguredSockets(first, last, Optional.empty());
    }

    private static ConfiguredSockets secured(Credentials credentials) {
        return new ConfiguredSockets(0, 0, Optional.of(credentials));
    }

    @Test
    void listensOnDifferentPortsOfTheRange() throws IOException {
        ConfiguredSockets sockets = range(17_400, 17_999);
        try (ServerSocketChannel one = sockets.listen(HOST, 1);
                ServerSocketChannel other = sockets.listen(HOST, 1)) {
            int first = one.socket().getLocalPort();
            int second = other.socket().getLocalPort();
            assertTrue(first != second && Math.min(first, second) >= 17_400 && Math.max(first, second) <= 17_999);
        }
    }

    @Test
    void aFullRangeIsNamedWithItsSetting() throws IOException {
        try (ServerSocketChannel taken = range(0, 0).listen(HOST, 1)) {
            int port = taken.socket().getLocalPort();
            String message = assertThrows(
                            BindException.class, () -> range(port, port).listen(HOST, 1))
                    .getMessage();
            assertTrue(
                    message.startsWith("all ports from " + port + " to " + port + " are in use on " + HOST), message);
            assertTrue(message.endsWith("mobula.node.port-range"), message);
        }
    }

    @Test
    void twoNodesOfOneClusterTalkOverTls() throws IOException {
        TestAuthority authority = TestAuthority.in(dir);
        assertEquals(
                7, send((byte) 7, secured(authority.credentials("left")), secured(authority.credentials("right"))));
    }

    @Test
    void aNodeOfAnotherClusterIsRefused() {
        ConfiguredSockets own = secured(TestAuthority.in(dir.resolve("own")).credentials("left"));
        ConfiguredSockets foreign =
                secured(TestAuthority.in(dir.resolve("foreign")).credentials("right"));
        String message = assertThrows(TlsRefusedException.class, () -> send((byte) 7, own, foreign))
                .getMessage();
        assertTrue(message.startsWith("its certificate was not issued by this cluster's CA"), message);
    }

    @Test
    void aDialerWithoutACertificateIsRefused() throws Exception {
        TestAuthority authority = TestAuthority.in(dir);
        ConfiguredSockets node = secured(authority.credentials("left"));
        ConfiguredSockets program =
                secured(Credentials.ofClient(authority.folder().caCertificate()));
        Exception refused = assertThrows(Exception.class, () -> send((byte) 7, program, node));
        assertTrue(refused instanceof IOException || refused instanceof CompletionException, refused.toString());
    }

    /** Returns the byte that has arrived. */
    private static byte send(byte value, ConfiguredSockets from, ConfiguredSockets to) throws IOException {
        try (ServerSocketChannel server = to.listen(HOST, 1);
                SocketChannel dialed = SocketChannel.open(server.getLocalAddress());
                SocketChannel accepted = server.accept()) {
            var arrived = CompletableFuture.supplyAsync(() -> receive(to, accepted), Thread::startVirtualThread);
            ByteChannel bytes = from.secureDialed(dialed, HOST, TestPlane.PATIENCE);
            assertTrue(bytes instanceof TlsConduit);
            bytes.write(ByteBuffer.wrap(new byte[] {value}));
            return arrived.join();
        }
    }

    private static byte receive(ConfiguredSockets sockets, SocketChannel accepted) {
        try (accepted) {
            ByteBuffer one = ByteBuffer.allocate(1);
            sockets.secureAccepted(accepted, TestPlane.PATIENCE).read(one);
            return one.get(0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
