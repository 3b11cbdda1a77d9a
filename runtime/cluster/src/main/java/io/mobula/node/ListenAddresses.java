package io.mobula.node;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.call.Address;
import io.mobula.call.BoundSockets;
import io.mobula.call.ConfiguredSockets;
import io.mobula.call.Listener;
import io.mobula.config.NodeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The TCP address and Unix socket of a node or an executor. They are chosen before it joins, because the join request includes them.
 *
 * @param bound the sockets that were bound when the addresses were chosen
 */
record ListenAddresses(String name, String host, int port, Optional<Path> unix, Optional<BoundSockets> bound) {
    private static final AtomicInteger EXECUTORS = new AtomicInteger();

    /**
     * Fails early if the configured port is in use. If none is configured, takes a free port and holds it, because the
     * system could otherwise give it to another socket while the node joins.
     */
    static ListenAddresses find(NodeConfig config) {
        requireFree(config);
        Optional<BoundSockets> held = config.port() == 0 ? Optional.of(bindTcp(config.host(), 0)) : Optional.empty();
        int port = held.map(sockets -> sockets.address().port()).orElse(config.port());
        return new ListenAddresses(config.name(), config.host(), port, config.unixSocket(), held);
    }

    private static void requireFree(NodeConfig config) {
        try (var probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(config.host(), config.port()));
        } catch (IOException e) {
            throw new StartException(
                    ErrorCode.PORT_IN_USE,
                    "Node " + config.name() + " cannot listen on " + config.host() + ":" + config.port() + ": "
                            + e.getMessage()
                            + ". Stop the process that has the port, or set mobula.node.port to another one (0 takes any that is free)",
                    e);
        }
    }

    /**
     * Binds the sockets at once, as an executor must. It may wait hours for a job, during which another process could take
     * its port, and drivers dial it as soon as it has joined.
     */
    static ListenAddresses bind(NodeConfig config) {
        var range = new ConfiguredSockets(
                config.portRange().first(), config.portRange().last(), Optional.empty());
        Optional<Path> unix = config.unixSocket().map(ListenAddresses::unused);
        BoundSockets sockets = BoundSockets.bind(range, config.host(), unix.map(Path::toAbsolutePath));
        return new ListenAddresses(
                config.name(), config.host(), sockets.address().port(), unix, Optional.of(sockets));
    }

    /** Peers may still dial the last executor of this JVM. The new name is no longer than the usual one. */
    private static Path unused(Path usual) {
        int earlier = EXECUTORS.getAndIncrement();
        return earlier == 0 ? usual : usual.resolveSibling(earlier % 10_000 + ".sock");
    }

    private static BoundSockets bindTcp(String host, int port) {
        return BoundSockets.bind(new Listener.Places(new InetSocketAddress(host, port), Optional.empty()));
    }

    String address() {
        return new Address.Tcp(host, port).toString();
    }

    String unixText() {
        return unix.map(path -> path.toAbsolutePath().toString()).orElse("");
    }

    /** The best address for processes on this machine. */
    Address nearest() {
        return unix.<Address>map(path -> new Address.Unix(path.toAbsolutePath()))
                .orElseGet(() -> new Address.Tcp(host, port));
    }

    /** The sockets to accept on. Binds those that are not bound yet. */
    BoundSockets sockets() {
        return bound.orElseGet(() -> bindTcp(host, port)).withUnix(unix.map(Path::toAbsolutePath));
    }
}
