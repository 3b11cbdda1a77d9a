package io.mobula.python.serve;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Carries one request at a time to a replica's worker. A message is a count, that many sizes, and the pieces. An interrupt closes the connection, which cancels its request. */
final class RequestConnection {
    private static final int BUFFER_BYTES = 64 << 10;

    private final SocketChannel channel;
    private final DataInputStream in;
    private final DataOutputStream out;

    RequestConnection(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        in = new DataInputStream(new BufferedInputStream(Channels.newInputStream(channel), BUFFER_BYTES));
        out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
    }

    /** Sends a message and waits for the answer. */
    List<byte[]> exchange(List<byte[]> message) throws IOException {
        out.writeInt(message.size());
        for (byte[] piece : message) out.writeInt(piece.length);
        for (byte[] piece : message) out.write(piece);
        out.flush();
        int[] sizes = new int[in.readInt()];
        for (int i = 0; i < sizes.length; i++) sizes[i] = in.readInt();
        var answer = new ArrayList<byte[]>(sizes.length);
        for (int size : sizes) {
            answer.add(in.readNBytes(size));
            if (answer.getLast().length < size) throw new EOFException("The worker has closed the connection");
        }
        return answer;
    }

    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
