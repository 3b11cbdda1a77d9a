package io.mobula.cli.cluster;

import io.mobula.system.CommandFailed;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * The options of {@code mobula cluster up}.
 *
 * @param keepers number of nodes that keep the control log; empty for as many as before, or one in a new cluster
 * @param cpusPerNode empty to divide the machine's CPUs among the nodes
 * @param overrides settings for every node, each as {@code KEY=VALUE}
 * @param nodeMain main class of a node's JVM. Its arguments are {@code nodeArguments}, then {@code --config FILE --until-stdin-ends}, then the overrides as {@code --set KEY=VALUE}
 */
public record UpRequest(
        ClusterFolder folder,
        int nodes,
        OptionalInt keepers,
        OptionalDouble cpusPerNode,
        List<String> overrides,
        Lifetime lifetime,
        String nodeMain,
        List<String> nodeArguments) {
    /** When the cluster ends without a command. */
    public enum Lifetime {
        /** Never: it runs until it is stopped. */
        UNTIL_STOPPED,
        /** The cluster ends when standard input is closed, because the parent process that writes to it has ended. */
        UNTIL_STDIN_ENDS
    }

    public UpRequest {
        overrides = List.copyOf(overrides);
        nodeArguments = List.copyOf(nodeArguments);
        if (nodes < 1 || nodes > ClusterPlanner.MAX_NODES) {
            throw new CommandFailed(
                    "--nodes %d is out of range. Pass 1 to %d.".formatted(nodes, ClusterPlanner.MAX_NODES));
        }
        if (keepers.isPresent()
                && (keepers.getAsInt() % 2 == 0 || keepers.getAsInt() < 1 || keepers.getAsInt() > nodes)) {
            throw new CommandFailed(
                    "--control %d is not possible with %d nodes. Pass an odd number that is not larger than the number of nodes. An even number would not survive more failures than the odd number below it."
                            .formatted(keepers.getAsInt(), nodes));
        }
    }
}
