package io.mobula.journal;

import io.mobula.core.control.ClusterView;
import io.mobula.node.ViewFileKeepers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;

/** Connects clients to servers in this JVM, without a handshake. */
public record LoopbackNodes(Map<String, JournalServer> servers) implements JournalNodes {
    /** The table for a server whose shares of files do not matter. */
    public static FileKeepers noKeepers() {
        return new ViewFileKeepers(() -> ClusterView.EMPTY);
    }

    @Override
    public List<String> names() {
        return servers.keySet().stream().sorted().toList();
    }

    @Override
    public ByteChannel dial(String node) throws IOException {
        try (var listener =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            SocketChannel client = SocketChannel.open(listener.getLocalAddress());
            SocketChannel accepted = listener.accept();
            client.socket().setTcpNoDelay(true);
            accepted.socket().setTcpNoDelay(true);
            JournalServer server = servers.get(node);
            Thread.ofVirtual().start(() -> server.serve(accepted, JournalGuard.NONE));
            return client;
        }
    }
}
