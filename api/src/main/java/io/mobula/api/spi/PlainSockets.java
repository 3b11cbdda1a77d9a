package io.mobula.api.spi;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/** Implements {@link NodeSockets#PLAIN}. */
final class PlainSockets implements NodeSockets {
    @Override
    public ServerSocketChannel listen(String host, int backlog) throws IOException {
        var address = new InetSocketAddress(InetAddress.getByName(host), 0);
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            return server.bind(address, backlog);
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    @Override
    public ByteChannel secureAccepted(SocketChannel socket, Duration limit) {
        return socket;
    }

    @Override
    public ByteChannel secureDialed(SocketChannel socket, String host, Duration limit) {
        return socket;
    }

    @Override
    public String ports() {
        return "all ports";
    }
}
