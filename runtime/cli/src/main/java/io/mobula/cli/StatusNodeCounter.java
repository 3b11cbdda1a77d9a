package io.mobula.cli;

import io.mobula.cli.cluster.ClusterFolder;
import io.mobula.cli.cluster.ClusterRun;
import io.mobula.cli.job.Target;

/** Counts the nodes of a cluster by asking one node for the cluster's status. */
public record StatusNodeCounter(StatusSource source, ClusterFolder folder) implements ClusterRun.NodeCounter {
    @Override
    public int nodesInView(String address, String token) {
        try {
            return source.status(new Target(address, token, folder.ca()))
                    .nodes()
                    .size();
        } catch (RuntimeException notYet) {
            return 0; // The node does not answer yet; the caller has its own time limit.
        }
    }
}
