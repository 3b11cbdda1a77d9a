package io.mobula.attach;

import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Chooses the addresses at which a driver looks for a new home, and their order. */
final class NodeAddresses {
    private NodeAddresses() {}

    private static Optional<Address> of(ClusterView.Node node, String hostId) {
        if (!node.host().equals(hostId) || node.unixSocket().isEmpty()) return tcp(node);
        try {
            return Optional.of(new Address.Unix(Path.of(node.unixSocket())));
        } catch (IllegalArgumentException invalidPath) {
            return Optional.empty();
        }
    }

    private static Optional<Address> tcp(ClusterView.Node node) {
        try {
            return Optional.of(Address.Tcp.parse(node.address()));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the node announced an invalid address; others may work
        }
    }

    /**
     * First the nodes of the view, then the addresses given at the start, each once. The one that has just failed comes
     * last.
     */
    static List<Address> candidates(ClusterView view, String hostId, List<Address> given, Address failed) {
        var all = new LinkedHashSet<Address>();
        for (ClusterView.Node node : view.nodes()) of(node, hostId).ifPresent(all::add);
        all.addAll(given);
        all.remove(failed);
        var order = new ArrayList<>(all);
        order.add(failed);
        return order;
    }

    /** The TCP addresses among those given at the start and those of the view, each once. */
    static List<Address.Tcp> overTcp(ClusterView view, List<Address> given) {
        var all = new LinkedHashSet<>(given);
        for (ClusterView.Node node : view.nodes()) tcp(node).ifPresent(all::add);
        return all.stream()
                .filter(Address.Tcp.class::isInstance)
                .map(Address.Tcp.class::cast)
                .toList();
    }
}
