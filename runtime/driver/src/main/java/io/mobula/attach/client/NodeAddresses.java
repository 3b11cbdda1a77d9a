package io.mobula.attach.client;

import io.mobula.call.Address;
import io.mobula.core.control.ClusterView;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Chooses the addresses at which a driver looks for a home, and their order: its own machine first, then the others at random, so that drivers spread over the nodes. */
public final class NodeAddresses {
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

    /** The order for the first home. Addresses of this machine keep the order in which they were given. */
    public static List<Address> firstChoice(List<Address> given, RandomGenerator random) {
        return given.size() < 2 ? given : nearFirst(given, NodeAddresses::isOfThisMachine, random);
    }

    private static boolean isOfThisMachine(Address address) {
        if (!(address.resolve() instanceof InetSocketAddress tcp)) return true;
        try {
            InetAddress host = tcp.getAddress();
            return host != null && (host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null);
        } catch (SocketException unknown) {
            return false;
        }
    }

    private static <T> List<T> nearFirst(List<T> all, Predicate<T> isNear, RandomGenerator random) {
        var order = new ArrayList<T>();
        var far = new ArrayList<T>();
        for (T one : all) (isNear.test(one) ? order : far).add(one);
        Collections.shuffle(far, random);
        order.addAll(far);
        return order;
    }

    /**
     * The order for a new home: first the nodes of the view, then the addresses given at the start, each once. The one that has just failed comes last.
     */
    static List<Address> candidates(
            ClusterView view, String hostId, List<Address> given, Address failed, RandomGenerator random) {
        var all = new LinkedHashSet<Address>();
        for (ClusterView.Node node : nearFirst(view.nodes(), one -> one.host().equals(hostId), random))
            of(node, hostId).ifPresent(all::add);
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
