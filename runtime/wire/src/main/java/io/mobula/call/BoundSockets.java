package io.mobula.call;

import io.mobula.api.error.ConnectionException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.NodeSockets;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The TCP port and the Unix socket of a {@link Listener}. No other process can take them. Until a listener accepts,
 * connections wait in the system's backlog and are not refused.
 */
public final class BoundSockets implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(BoundSockets.class);

    /** The number of connections that the system holds until they are accepted. */
    private static final int BACKLOG = 512;

    private final ServerSocketChannel tcp;
    private final Optional<ServerSocketChannel> unix;
    private final Optional<Path> unixPath;

    private BoundSockets(ServerSocketChannel tcp, Optional<Path> unixPath) throws IOException {
        this.unixPath = unixPath;
        this.tcp = tcp;
        try {
            this.unix =
                    unixPath.isEmpty() ? Optional.empty() : Optional.of(UnixSocketFile.bind(unixPath.get(), BACKLOG));
        } catch (IOException | RuntimeException e) {
            tcp.close();
            throw e;
        }
    }

    /**
     * Binds both sockets, or neither.
     *
     * @throws ConnectionException PORT_IN_USE if another process has the port or the socket file
     */
    public static BoundSockets bind(Listener.Places places) {
        try {
            return new BoundSockets(bindTcp(places.tcp()), places.unix());
        } catch (IOException e) {
            throw unusable(places.tcp().toString(), e);
        }
    }

    /** Adds the Unix socket, unless one is bound already. A failure frees the port. */
    public BoundSockets withUnix(Optional<Path> path) {
        if (unix.isPresent() || path.isEmpty()) return this;
        try {
            return new BoundSockets(tcp, path);
        } catch (IOException e) {
            throw unusable(path.get().toString(), e);
        }
    }

    private static ConnectionException unusable(String address, IOException cause) {
        return new ConnectionException(
                ErrorCode.CONNECTION_REFUSED,
                "Listener on " + address + " cannot be opened: " + cause.getMessage()
                        + ". Check the bind address and the directory of the Unix socket.",
                cause);
    }

    /** Binds a free port of the node's range and the Unix socket, or neither. */
    public static BoundSockets bind(NodeSockets range, String host, Optional<Path> unix) {
        try {
            return new BoundSockets(range.listen(host, BACKLOG), unix);
        } catch (IOException e) {
            throw new StartException(ErrorCode.PORT_IN_USE, "This process cannot listen: " + e.getMessage(), e);
        }
    }

    private static ServerSocketChannel bindTcp(InetSocketAddress at) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open();
        try {
            return server.bind(at, BACKLOG);
        } catch (BindException e) {
            server.close();
            throw new StartException(
                    ErrorCode.PORT_IN_USE,
                    "Port " + at.getPort() + " on " + at.getHostString() + " cannot be opened: " + e.getMessage()
                            + ". Stop the process that has it, or choose another port (0 takes any that is free).",
                    e);
        } catch (IOException | RuntimeException e) {
            server.close();
            throw e;
        }
    }

    /** The TCP address, with the actual port if 0 was requested. */
    public Address.Tcp address() {
        try {
            InetSocketAddress bound = (InetSocketAddress) tcp.getLocalAddress();
            return new Address.Tcp(bound.getAddress().getHostAddress(), bound.getPort());
        } catch (IOException e) {
            throw new IllegalStateException("The listener is closed", e);
        }
    }

    public Optional<Address.Unix> unixAddress() {
        return unixPath.map(Address.Unix::new);
    }

    List<ServerSocketChannel> channels() {
        return unix.map(local -> List.of(tcp, local)).orElseGet(() -> List.of(tcp));
    }

    /** Frees the port and deletes the socket file. */
    @Override
    public void close() {
        try {
            tcp.close();
            if (unix.isPresent()) unix.get().close();
            if (unixPath.isPresent()) Files.deleteIfExists(unixPath.get());
        } catch (IOException e) {
            LOG.warn("Closing the listener failed: {}", e.toString());
        }
    }
}
