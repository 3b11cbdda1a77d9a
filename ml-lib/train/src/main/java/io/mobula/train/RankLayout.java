package io.mobula.train;

import java.util.List;

/**
 * The ranks of one attempt, for a library that connects them by itself.
 *
 * @param run the name of the training run
 * @param attempt the number of the attempt, from 1
 * @param maxRestarts the restarts that {@link Trainer#retry} allows
 * @param nodes the {@link Worker#node} of each rank. The ranks of one node have consecutive numbers
 * @param hosts the {@link Worker#host} of each rank
 */
public record RankLayout(String run, int attempt, int maxRestarts, List<String> nodes, List<String> hosts) {
    public RankLayout {
        nodes = List.copyOf(nodes);
        hosts = List.copyOf(hosts);
    }
}
