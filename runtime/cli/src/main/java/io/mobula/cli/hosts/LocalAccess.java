package io.mobula.cli.hosts;

import io.mobula.api.spi.AtomicFile;
import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.config.MobulaConfig;
import io.mobula.discovery.Inventory;
import io.mobula.probe.PortProbe;
import io.mobula.ssh.Tunnels;
import io.mobula.system.CommandFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Writes the files from which the programs and commands of this machine learn the cluster's address and its tunnels. */
final class LocalAccess {
    private static final Duration PROBE_LIMIT = Duration.ofSeconds(1);

    private LocalAccess() {}

    /** Chooses tunnels unless this machine reaches the ports of all running hosts. */
    static void open(ClusterFolder folder, Inventory inventory, List<Inventory.Host> running, MobulaConfig config) {
        var tunnels = new Tunnels(folder.dir());
        try {
            if (running.stream().allMatch(host -> isOpen(host, inventory, config))) tunnels.delete();
            else
                tunnels.save(inventory.hosts().stream()
                        .collect(Collectors.toMap(Inventory.Host::address, Inventory.Host::destination)));
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot save the cluster's tunnels in " + folder.dir(), failed);
        }
        saveAddress(folder, inventory);
    }

    static void saveAddress(ClusterFolder folder, Inventory inventory) {
        try {
            AtomicFile.at(folder.hostsAddressFile()).write(inventory.address() + "\n");
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot write " + folder.hostsAddressFile(), failed);
        }
    }

    static void close(ClusterFolder folder) {
        try {
            Files.deleteIfExists(folder.hostsAddressFile());
            new Tunnels(folder.dir()).delete();
        } catch (IOException failed) {
            throw CommandFailed.of("Cannot delete the cluster's address in " + folder.dir(), failed);
        }
    }

    private static boolean isOpen(Inventory.Host host, Inventory inventory, MobulaConfig config) {
        var listening = new ArrayList<>(List.of(inventory.ports().node()));
        if (inventory.control().contains(host.name()))
            config.api().port().ifPresent(port -> listening.add(port.number()));
        // Nobody listens on the ports of jobs yet. A host refuses a connection there, while most firewalls stay silent.
        return listening.stream().allMatch(port -> probe(host, port) == PortProbe.Answer.ACCEPTED)
                && probe(host, config.node().portRange().last()) != PortProbe.Answer.NONE;
    }

    private static PortProbe.Answer probe(Inventory.Host host, int port) {
        return PortProbe.ask(host.address(), port, PROBE_LIMIT);
    }
}
