package io.mobula.cli;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.job.Target;

/** Counts the nodes of a cluster by asking one node for the cluster's status. */
record StatusNodeCounter(StatusSource source, ClusterFolder folder) implements ClusterRun.NodeCounter {
    @Override
    public int nodesInView(String address, String token) {
        try {
            return (int) source.status(new Target(address, token, folder.ca())).nodes().stream()
                    .filter(node -> node.uptimeMillis() > 0) // the view may still list nodes of the last run
                    .count();
        } catch (RuntimeException notYet) {
            return 0; // The node does not answer yet; the caller has its own time limit.
        }
    }
}
