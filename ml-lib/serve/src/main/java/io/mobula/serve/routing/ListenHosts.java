package io.mobula.serve.routing;

import io.mobula.api.ActorBuilder;
import io.mobula.api.Cluster;
import io.mobula.api.Mobula;
import io.mobula.serve.Serve;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Relates the host that a listener was opened with to the nodes of the cluster. */
public final class ListenHosts {
    private static final Logger LOG = LoggerFactory.getLogger(ListenHosts.class);
    private static final String LOOPBACK = "127.0.0.1";

    private ListenHosts() {}

    public static boolean isLoopback(String host) {
        return host.equals("localhost")
                || literal(host).filter(InetAddress::isLoopbackAddress).isPresent();
    }

    /** Whether every node could listen with this host, and clients would then need that node's address. */
    public static boolean meansAnyNode(String host) {
        return host.equals(Serve.NODE_HOST)
                || literal(host).filter(InetAddress::isAnyLocalAddress).isPresent();
    }

    /** Whether some node listens at an address that other machines can reach. */
    public static boolean isNetwork(List<Cluster.Node> nodes) {
        return nodes.stream().anyMatch(node -> !isLoopback(of(node)));
    }

    /** The host in the node's address; loopback for an embedded node or a Unix socket. */
    public static String of(Cluster.Node node) {
        String address = node.address();
        int colon = address.lastIndexOf(':');
        return colon <= 0 || address.contains("/") ? LOOPBACK : bare(address.substring(0, colon));
    }

    /** The host of the node with this name; loopback if there is no such node. */
    public static String of(String node, List<Cluster.Node> nodes) {
        return nodes.stream()
                .filter(each -> each.name().equals(node))
                .map(ListenHosts::of)
                .findFirst()
                .orElse(LOOPBACK);
    }

    /** The node that has this host name or IP address. Empty for hosts that every node has, such as loopback. */
    public static Optional<Cluster.Node> owner(String host, List<Cluster.Node> nodes) {
        if (isLoopback(host) || meansAnyNode(host)) return Optional.empty();
        Optional<InetAddress> wanted = resolved(host);
        return nodes.stream()
                .filter(node -> of(node).equalsIgnoreCase(bare(host))
                        || (wanted.isPresent() && wanted.equals(resolved(of(node)))))
                .findFirst();
    }

    /** Whether the node runs on the same machine as this process. */
    static boolean isHere(Cluster.Node node) {
        try {
            InetAddress address = InetAddress.getByName(of(node));
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unknown) {
            return false;
        }
    }

    public static String uri(String host, int port) {
        return "http://" + (host.contains(":") ? "[" + bare(host) + "]" : host) + ":" + port;
    }

    private static String bare(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException name) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> resolved(String host) {
        try {
            return Optional.of(InetAddress.getByName(host));
        } catch (UnknownHostException unknown) {
            return Optional.empty();
        }
    }

    /** Chooses the node of a listener: the one that has its address, or for loopback one on this program's machine. */
    public static ActorBuilder placed(Mobula namespace, String host, Optional<Cluster.Node> owner) {
        List<Cluster.Node> nodes = namespace.cluster().nodes();
        ActorBuilder anywhere = namespace.actor();
        if (!isNetwork(nodes)) return anywhere;
        if (!isLoopback(host))
            return owner.map(node -> anywhere.onNode(node.name())).orElse(anywhere);
        Optional<Cluster.Node> here = nodes.stream().filter(ListenHosts::isHere).findFirst();
        if (here.isPresent()) return anywhere.preferNode(here.get().name());
        LOG.warn(
                "The listener uses the loopback address of a node, so this machine reaches it only through an SSH tunnel. For other clients, give it the host \"node.host\" or \"0.0.0.0\".");
        return anywhere;
    }
}
