package io.mobula.cli.cluster;

import java.util.List;

/** The nodes that {@code mobula cluster up} has started, as an upgrade to the installation of this process sees them. */
public interface SupervisedNodes {
    List<String> names();

    /** The addresses of all nodes, separated by commas. */
    String address();

    /** Brings the installation to the nodes' machines. Call it before the methods below. */
    void install() throws InterruptedException;

    boolean isUpgraded(String node) throws InterruptedException;

    /** Asks the node's supervisor to use the installation at the node's next restart. */
    void request(String node) throws InterruptedException;

    /** Takes the request back, unless the supervisor has followed it. */
    void withdraw(String node) throws InterruptedException;

    /** The folder of the node's log, for messages. */
    String logs(String node);
}
