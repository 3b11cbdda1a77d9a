package io.mobula.cli.control;

import io.mobula.cli.StatusSource;
import io.mobula.cli.job.Target;
import io.mobula.report.ClusterStatus;
import io.mobula.system.CommandFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Asks a cluster for its status again and again. It asks another node when one does not answer, because the first node may be the one that is being stopped. */
final class StatusPoller {
    private static final long POLL_EVERY_MILLIS = 200;

    private final StatusSource source;
    private final Target target;
    private List<String> addresses;

    StatusPoller(StatusSource source, Target target) {
        this.source = source;
        this.target = target;
        this.addresses = List.of(target.address());
    }

    /** Waits before the next request. */
    static void pause() throws InterruptedException {
        Thread.sleep(POLL_EVERY_MILLIS);
    }

    ClusterStatus status() {
        Optional<RuntimeException> last = Optional.empty();
        for (String address : addresses) {
            try {
                ClusterStatus status = source.status(target.at(address));
                learn(address, status);
                return status;
            } catch (RuntimeException noAnswer) {
                last = Optional.of(noAnswer);
            }
        }
        throw last.orElseThrow();
    }

    /** Remembers the addresses of all nodes. The node that has answered comes first. */
    private void learn(String answered, ClusterStatus status) {
        var all = new ArrayList<String>();
        all.add(answered);
        for (ClusterStatus.Node node : status.nodes()) if (!all.contains(node.address())) all.add(node.address());
        if (!all.contains(target.address())) all.add(target.address());
        addresses = all;
    }

    /** The address of a node that has just answered. */
    Target anyNode() {
        var _ = status();
        return target.at(addresses.getFirst());
    }

    /** The address of another node, for requests while this one stops. */
    Target otherNode(String node) {
        return status().nodes().stream()
                .filter(one -> !one.name().equals(node) && one.uptimeMillis() > 0)
                .findFirst()
                .map(one -> target.at(one.address()))
                .orElse(target);
    }

    Optional<ClusterStatus.Node> node(String name) {
        return status().nodes().stream()
                .filter(one -> one.name().equals(name) || one.name().startsWith(name + " ("))
                .findFirst();
    }

    ClusterStatus.Node require(String name) {
        return node(name)
                .orElseThrow(() -> new CommandFailed("The cluster has no node %s. Its nodes are %s."
                        .formatted(
                                name,
                                String.join(
                                        ", ",
                                        status().nodes().stream()
                                                .map(ClusterStatus.Node::name)
                                                .toList()))));
    }
}
