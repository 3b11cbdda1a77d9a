package io.mobula.attach.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionTest {
    private static final int LARGE = 8 << 20;

    @Test
    void anInterruptedWriterDoesNotCloseTheConnection() throws Exception {
        try (ServerSocketChannel server =
                        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel channel = SocketChannel.open(server.getLocalAddress());
                SocketChannel accepted = server.accept();
                var sender = new Connection(channel, AttachTiming.DEFAULT);
                var receiver = new Connection(accepted, AttachTiming.DEFAULT)) {
            var interrupted = new CompletableFuture<Boolean>();
            Thread body = Thread.ofPlatform().start(() -> {
                try {
                    Thread.currentThread().interrupt();
                    sender.write(new byte[] {1});
                    sender.write(new byte[LARGE]); // exceeds the socket's buffer, so it overlaps the next write
                    interrupted.complete(Thread.currentThread().isInterrupted());
                } catch (Exception failed) {
                    interrupted.completeExceptionally(failed);
                }
            });
            assertArrayEquals(new byte[] {1}, receiver.read().orElseThrow());
            body.interrupt();
            assertArrayEquals(new byte[LARGE], receiver.read().orElseThrow());
            assertTrue(interrupted.get(60, TimeUnit.SECONDS), "the interrupt stays with the body");
            sender.write(new byte[] {2});
            assertArrayEquals(new byte[] {2}, receiver.read().orElseThrow());
        }
    }
}
