package io.mobula.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BoundSocketsTest {
    @Test
    void aBoundPortCannotBeTakenAndClosingDeletesTheSocketFile(@TempDir Path folder) {
        Path file = folder.resolve("s");
        try (var sockets = BoundSockets.bind(new Listener.Places(TestPlane.loopback(), Optional.of(file)))) {
            var same = new Listener.Places(
                    new InetSocketAddress(
                            sockets.address().host(), sockets.address().port()),
                    Optional.empty());
            assertEquals(
                    ErrorCode.PORT_IN_USE,
                    assertThrows(StartException.class, () -> BoundSockets.bind(same))
                            .code());
            assertTrue(Files.exists(file));
        }
        assertFalse(Files.exists(file));
    }

    @Test
    void earlyConnectionsWaitForTheListener(@TempDir Path folder) throws Exception {
        var received = new AtomicLong();
        TestPlane.OnFrame note = (_, frame) -> received.set(TestPlane.number(frame));
        Gate gate = _ -> new Gate.Verdict.Admitted(TestPlane.NODE);
        ConnectionConsumer none = (_, _) -> {};
        try (var sockets =
                        BoundSockets.bind(new Listener.Places(TestPlane.loopback(), Optional.of(folder.resolve("s"))));
                var node = new Sessions(
                        TestPlane.dialer(TestPlane.NODE),
                        _ -> Optional.empty(),
                        note,
                        () -> false,
                        SessionLimits.DEFAULT);
                var driver = new Sessions(
                        TestPlane.dialer(TestPlane.DRIVER),
                        _ -> Optional.of(sockets.address()),
                        TestPlane.ignore(),
                        () -> false,
                        SessionLimits.DEFAULT);
                var tcp = SocketChannel.open(sockets.address().resolve());
                var unix =
                        SocketChannel.open(sockets.unixAddress().orElseThrow().resolve())) {
            driver.sessionTo(TestPlane.NODE).send(TestPlane.number(7));
            tcp.shutdownOutput();
            unix.shutdownOutput();
            try (var _ = Listener.open(sockets, new Listener.Services(gate, node, none, none), Optional.empty())) {
                TestPlane.until("the early frame arrives", () -> received.get() == 7);
                // The listener accepts these two, finds no handshake and closes them.
                assertEquals(-1, tcp.read(ByteBuffer.allocate(1)));
                assertEquals(-1, unix.read(ByteBuffer.allocate(1)));
            }
        }
    }
}
