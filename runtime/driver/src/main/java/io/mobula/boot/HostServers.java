package io.mobula.boot;

import io.mobula.api.Mobula;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.WaitInterruptedException;
import io.mobula.discovery.ClusterFiles;
import io.mobula.discovery.Inventory;
import io.mobula.ssh.SshConnection;
import io.mobula.ssh.Tunnel;
import io.mobula.ssh.Tunnels;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/** Leads from the laptop to a server on one of the hosts of {@code cluster up --hosts}. */
record HostServers(ClusterFiles folder) {
    /** A server that listens on loopback needs a tunnel, and so does any server if only SSH is open. */
    URI reach(Mobula session, URI server, Supplier<String> node) {
        Optional<Inventory> inventory = folder.hostsAddress().flatMap(_ -> Inventory.read(folder));
        if (inventory.isEmpty() || !isOf(session, inventory.get())) return server;
        try {
            Tunnels tunnels = new Tunnels(folder.dir());
            if (!InetAddress.getByName(server.getHost()).isLoopbackAddress())
                return URI.create(tunnels.reach(server.toString()));
            Optional<Inventory.Host> host = inventory.get().find(node.get());
            if (host.isEmpty()) return server;
            var connection = new SshConnection(folder.dir(), host.get().destination());
            int port = new Tunnel(connection, server.getHost().replaceAll("[\\[\\]]", ""), server.getPort())
                    .listenOnLoopback();
            return URI.create(server.getScheme() + "://" + Tunnel.LOOPBACK + ":" + port + server.getRawPath());
        } catch (IOException failure) {
            throw new UncheckedIOException(
                    "ssh cannot open a tunnel to %s: %s. If it must ask you something, run `mobula cluster up`"
                            .formatted(server, failure.getMessage()),
                    failure);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new WaitInterruptedException(ErrorCode.WAIT_INTERRUPTED, "The wait for ssh was interrupted", e);
        }
    }

    /** The program may be embedded, or use another cluster. */
    private static boolean isOf(Mobula session, Inventory inventory) {
        return session.cluster().nodes().stream()
                .anyMatch(node -> inventory
                        .find(node.name())
                        .filter(host -> node.address().contains(host.address()))
                        .isPresent());
    }
}
