package io.mobula.cli.hosts;

import io.mobula.cli.cluster.FreePorts;
import io.mobula.cli.cluster.Installation;
import io.mobula.discovery.Inventory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Main class that checks on a host whether its node could listen. The arguments are an address and ports. */
public final class PortCheck {
    private PortCheck() {}

    public static void main(String[] arguments) {
        List<Integer> ports = Stream.of(arguments).skip(1).map(Integer::valueOf).toList();
        obstacle(arguments[0], ports).ifPresent(message -> {
            System.out.println(message);
            System.exit(1);
        });
    }

    static List<String> command(Installation installation, String address, Inventory.Ports ports) {
        return Stream.of(
                        installation.java(),
                        "-cp",
                        installation.classPath(),
                        PortCheck.class.getName(),
                        address,
                        ports.node(),
                        ports.pekko(),
                        ports.raft())
                .map(Object::toString)
                .toList();
    }

    static Optional<String> obstacle(String address, List<Integer> ports) {
        if (!canListen(address, 0))
            return Optional.of(address + " is not one of its addresses. Give the right one with --hosts HOST=ADDRESS.");
        return ports.stream()
                .filter(port -> !canListen(address, port))
                .findFirst()
                .map(
                        port -> "Port " + port
                                + " is already in use, or only root may use it. Stop the process that listens there."
                                + " A new cluster can take other ports: --set node.port, control.pekko-port and control.raft-port.");
    }

    private static boolean canListen(String address, int port) {
        return FreePorts.canListen(new InetSocketAddress(address, port));
    }
}
