package io.mobula.serve.server;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;

/**
 * A free TCP port on loopback that no other replica of this machine gets. A server may load for minutes before it opens
 * its port, so the UDP port of the same number is held as a lock.
 */
record ReservedPort(int number, DatagramChannel lock) implements AutoCloseable {
    static final String LOOPBACK = "127.0.0.1";

    private static final int MAX_TRIES = 20;

    static InetSocketAddress address(int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), port);
    }

    static ReservedPort take() throws IOException {
        for (int tried = 1; ; tried++) {
            DatagramChannel lock = DatagramChannel.open(StandardProtocolFamily.INET);
            try (var probe = ServerSocketChannel.open(StandardProtocolFamily.INET)) {
                int free = probe.bind(address(0)).socket().getLocalPort();
                return new ReservedPort(free, lock.bind(address(free)));
            } catch (IOException failure) {
                lock.close();
                if (!(failure instanceof BindException) || tried == MAX_TRIES) throw failure;
            }
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
