package io.mobula.train.collective;

import io.mobula.api.spi.NodeSockets;
import io.mobula.train.collective.CollectiveException.Reason;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a rank to the other ranks of its group. It listens at an {@link Endpoint}; when the rank knows the endpoints
 * of all others, {@link #join} connects them.
 *
 * {@snippet :
 * try (Hub hub = Hub.open("node-1", "10.0.0.5", token, sockets)) {
 *   Endpoint mine = hub.endpoint();                                    // send it to the other ranks
 *   Membership member = hub.join(rank, endpoints, joinTimeout, callTimeout);
 * }
 * }
 *
 * <p>Two ranks exchange data through memory if they share a JVM, through a Unix socket if they share a machine,
 * otherwise over TCP. The hub listens only on the given address, and only until the group is complete.
 *
 * <p>Security: a connection is used only after both sides have proved that they know the group's token. They do so with
 * HMAC over new random numbers; the token itself is not sent. TCP connections use the TLS of the {@link NodeSockets}.
 *
 * <p>Thread safety: one thread.
 *
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Javadoc knows the tag
public final class Hub implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Hub.class);
    /** The largest number of connections that wait to be accepted. */
    private static final int BACKLOG = 256;

    private static final String MACHINE = machine();

    private final Token token;
    private final NodeSockets sockets;
    private final Endpoint endpoint;
    private final ServerSocketChannel tcp;
    private final @Nullable ServerSocketChannel unix;
    private final @Nullable Path folder;

    private Hub(
            Token token,
            NodeSockets sockets,
            Endpoint endpoint,
            ServerSocketChannel tcp,
            @Nullable ServerSocketChannel unix,
            @Nullable Path folder) {
        this.token = token;
        this.sockets = sockets;
        this.endpoint = endpoint;
        this.tcp = tcp;
        this.unix = unix;
        this.folder = folder;
    }

    /** Starts to listen on any free port, without TLS. */
    public static Hub open(String name, String host, Token token) {
        return open(name, host, token, NodeSockets.PLAIN);
    }

    /**
     * Starts to listen on a free port.
     *
     * @param name the name of this rank in errors
     * @param host the address to listen on; the other ranks connect to it
     * @param token the secret of the group, the same for all ranks
     * @param sockets chooses the port, and secures TCP connections
     */
    public static Hub open(String name, String host, Token token, NodeSockets sockets) {
        ServerSocketChannel tcp = null;
        try {
            tcp = sockets.listen(host, BACKLOG);
            int port = ((InetSocketAddress) tcp.getLocalAddress()).getPort();
            @Nullable Path folder = privateFolder();
            @Nullable ServerSocketChannel unix = folder == null ? null : unixServer(folder.resolve("rank.sock"));
            Optional<String> file = unix == null || folder == null
                    ? Optional.empty()
                    : Optional.of(folder.resolve("rank.sock").toString());
            String process = MemoryListeners.ID + "/" + UUID.randomUUID();
            return new Hub(token, sockets, new Endpoint(name, process, MACHINE, file, host, port), tcp, unix, folder);
        } catch (IOException e) {
            close(tcp);
            throw CollectiveException.of(
                    Reason.NOT_JOINED,
                    "Node " + name + " cannot open a port at " + host + " for a rank: " + e.getMessage(),
                    e);
        }
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    /**
     * Connects to the neighbours of this rank; returns when all are connected.
     *
     * @param rank the number of this rank
     * @param all the endpoints of all ranks, in the order of the ranks
     * @param joinTimeout how long the connections may take
     * @param callTimeout how long a collective call may wait while no byte moves
     */
    public Membership join(int rank, List<Endpoint> all, Duration joinTimeout, Duration callTimeout) {
        var servers = new ArrayList<ServerSocketChannel>(List.of(tcp));
        if (unix != null) servers.add(unix);
        var topology = new Topology(rank, all.size());
        var links = new GroupConnector(token, sockets, topology, all, joinTimeout).join(servers);
        return new Membership(new Mesh(topology, all, links, callTimeout));
    }

    /** Stops listening. Connections of a group that has joined stay open. */
    @Override
    public void close() {
        close(tcp);
        close(unix);
        if (folder == null) return;
        try {
            Files.deleteIfExists(folder.resolve("rank.sock"));
            Files.deleteIfExists(folder);
        } catch (IOException e) {
            LOG.warn("Could not delete {}, the folder of the group's Unix socket: {}", folder, e.toString());
        }
    }

    private static void close(@Nullable ServerSocketChannel server) {
        if (server == null) return;
        try {
            server.close();
        } catch (IOException e) {
            LOG.debug("Closing a listener of the group: {}", e.toString());
        }
    }

    /** A new folder that only this user can read. Null if the system does not support that, or the disk is full. */
    private static @Nullable Path privateFolder() {
        try {
            return Files.createTempDirectory("mobula-train-");
        } catch (IOException | UnsupportedOperationException e) {
            LOG.info("Could not create a Unix socket for this rank, using TCP instead: {}", e.toString());
            return null;
        }
    }

    private static @Nullable ServerSocketChannel unixServer(Path file) {
        try {
            SocketAddress address = UnixDomainSocketAddress.of(file);
            return ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address, BACKLOG);
        } catch (IOException | UnsupportedOperationException e) {
            LOG.info("Could not create a Unix socket for this rank, using TCP instead: {}", e.toString());
            return null;
        }
    }

    /** Identifies the running system. A container counts as a machine of its own. */
    private static String machine() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip() + "/"
                    + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
        } catch (IOException notLinux) {
            return "unknown-" + MemoryListeners.ID;
        }
    }
}
