package io.mobula.attach.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.EOFException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Random;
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

    /** Keeps what is written, and gives it to the reader in pieces of at most the given size. */
    private static final class MemoryChannel implements ByteChannel {
        final ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
        final int piece;
        int readUpTo;
        int reads;
        int writes;

        MemoryChannel(int piece) {
            this.piece = piece;
        }

        @Override
        public int read(ByteBuffer into) {
            reads++;
            int count = Math.min(Math.min(piece, into.remaining()), bytes.position() - readUpTo);
            into.put(bytes.array(), readUpTo, count);
            readUpTo += count;
            return count == 0 ? -1 : count;
        }

        @Override
        public int write(ByteBuffer from) {
            writes++;
            int count = from.remaining();
            bytes.put(from);
            return count;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    @Test
    void waitingMessagesShareAWriteAndARead() throws Exception {
        var channel = new MemoryChannel(Integer.MAX_VALUE);
        var connection = new Connection(channel, AttachTiming.DEFAULT);
        var first = new CompletableFuture<byte[]>();
        CompletableFuture<Void> last = connection.send(first::join);
        for (int i = 1; i < 100; i++) {
            byte[] message = {(byte) i};
            last = connection.send(() -> message);
        }
        first.complete(new byte[] {0});
        last.get(60, TimeUnit.SECONDS);

        for (int i = 0; i < 100; i++)
            assertArrayEquals(new byte[] {(byte) i}, connection.read().orElseThrow());
        assertEquals(1, channel.writes);
        assertEquals(1, channel.reads);
        assertTrue(connection.read().isEmpty());
    }

    @Test
    void readsMessagesOfAnyLengthHoweverTheyAreCut() throws Exception {
        for (int piece : new int[] {1, 3, 4_095, 5_000, Integer.MAX_VALUE}) {
            var channel = new MemoryChannel(piece);
            var connection = new Connection(channel, AttachTiming.DEFAULT);
            var messages = new ArrayList<byte[]>();
            for (int length : new int[] {1, 4_085, 7, 4_096, 70_000, 2, 9}) {
                messages.add(new byte[length]);
                new Random(length).nextBytes(messages.getLast());
                connection.write(messages.getLast());
            }
            channel.bytes.position(channel.bytes.position() - 1);
            messages.removeLast();

            for (byte[] message : messages)
                assertArrayEquals(message, connection.read().orElseThrow());
            assertThrows(EOFException.class, connection::read);
        }
    }

    @Test
    void aMessageThatIsTooLongFailsAlone() throws Exception {
        var connection = new Connection(new MemoryChannel(1), AttachTiming.DEFAULT);
        assertThrows(AttachProtocolException.class, () -> connection.write(new byte[Connection.MAX_MESSAGE_BYTES + 1]));
        connection.write(new byte[] {1});
        assertArrayEquals(new byte[] {1}, connection.read().orElseThrow());
    }
}
