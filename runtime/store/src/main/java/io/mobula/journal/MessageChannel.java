package io.mobula.journal;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Sends and receives messages on a blocking connection. A thread of its own encodes the queued messages and writes many
 * at once, so senders never block, and large answers take memory only while they are written.
 *
 * <p>Thread safety: one thread receives; any thread sends and closes.
 */
final class MessageChannel implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(MessageChannel.class);
    private static final int BUFFER_BYTES = 32 << 10;
    private static final int PREFIX_BYTES = Long.BYTES + 1 + Integer.BYTES;
    private static final int MOST_BODY_BYTES = 8 << 20;

    /**
     * A request or an answer. An answer repeats the id of its request.
     *
     * @param kind a constant of {@link Protocol}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared or changed
    record Message(long id, int kind, byte[] body) {
        static Message of(long id, int kind, Consumer<Encoder> body) {
            var out = new Encoder();
            body.accept(out);
            return new Message(id, kind, out.toBytes());
        }
    }

    private final ByteChannel channel;
    private final ByteBuffer input = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final BlockingQueue<Supplier<Message>> outbox = new LinkedBlockingQueue<>();
    private final Thread writer;

    MessageChannel(ByteChannel channel) {
        this.channel = channel;
        writer = Threads.startForSocket("journal-sender", this::writeAll);
    }

    void send(Supplier<Message> message) {
        outbox.add(message);
    }

    private void writeAll() {
        try {
            while (true) {
                var out = new Encoder();
                for (var next = outbox.take(); next != null; next = out.size() < BUFFER_BYTES ? outbox.poll() : null) {
                    Message message = next.get();
                    out.putLong(message.id());
                    out.putByte(message.kind());
                    out.putBytes(message.body());
                }
                var bytes = ByteBuffer.wrap(out.toBytes());
                while (bytes.hasRemaining()) channel.write(bytes);
            }
        } catch (IOException | InterruptedException e) {
            LOG.debug("A connection of the journal has ended: {}", e.toString());
        } finally {
            closeChannel();
        }
    }

    Message receive() throws IOException {
        var prefix = ByteBuffer.wrap(read(PREFIX_BYTES));
        return new Message(prefix.getLong(), prefix.get(), read(prefix.getInt()));
    }

    private byte[] read(int length) throws IOException {
        if (length < 0 || length > MOST_BODY_BYTES)
            throw new IOException("a message claims to have " + length + " bytes");
        var bytes = new byte[length];
        for (int filled = 0; filled < length; ) {
            if (!input.hasRemaining()) {
                if (channel.read(input.clear()) < 0) throw new EOFException("the connection was closed");
                input.flip();
            }
            int count = Math.min(input.remaining(), length - filled);
            input.get(bytes, filled, count);
            filled += count;
        }
        return bytes;
    }

    @Override
    public void close() {
        writer.interrupt();
        closeChannel();
    }

    private void closeChannel() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Could not close a connection of the journal", e);
        }
    }
}
