package io.mobula.ssh;

import io.mobula.api.spi.AtomicFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The hosts of a cluster that this machine reaches only through SSH. A file in the cluster's folder has a line for
 * each, with the address of its node and its destination: {@code 10.0.0.1 ada@left}.
 */
public record Tunnels(Path clusterFolder) {
    /** Empty if the folder's cluster needs no tunnel. */
    public static Optional<Tunnels> of(Path clusterFolder) {
        var tunnels = new Tunnels(clusterFolder);
        return Files.exists(tunnels.file()) ? Optional.of(tunnels) : Optional.empty();
    }

    /** Empty if the host is dialed directly. Reads the file each time, because a host may have been added. */
    public Optional<Tunnel> to(String host, int port) throws IOException {
        String bare = host.replace("[", "").replace("]", "");
        try {
            return Files.readAllLines(file()).stream()
                    .filter(line -> line.startsWith(bare + " "))
                    .map(line -> new SshConnection(clusterFolder, line.substring(bare.length() + 1)))
                    .map(connection -> new Tunnel(connection, bare, port))
                    .findFirst();
        } catch (NoSuchFileException noLongerNeeded) {
            return Optional.empty();
        }
    }

    /** The URL at which this machine reaches a server on a host. Opens the tunnel if one is needed. */
    public String reach(String url) throws IOException, InterruptedException {
        URI server = URI.create(url);
        Optional<Tunnel> tunnel = server.getHost() == null ? Optional.empty() : to(server.getHost(), server.getPort());
        if (tunnel.isEmpty()) return url;
        return server.getScheme() + "://" + Tunnel.LOOPBACK + ":" + tunnel.get().listenOnLoopback()
                + server.getRawPath();
    }

    /** @param destinations the destination for each address */
    public void save(Map<String, String> destinations) throws IOException {
        var lines = new StringBuilder();
        new TreeMap<>(destinations).forEach((address, destination) -> lines.append(address + " " + destination + "\n"));
        AtomicFile.at(file()).write(lines.toString());
    }

    public void delete() throws IOException {
        Files.deleteIfExists(file());
    }

    private Path file() {
        return clusterFolder.resolve("tunnels");
    }
}
