package io.mobula.data.pool;

import io.mobula.api.Cluster;
import io.mobula.api.resource.Resources;
import io.mobula.data.TableException;
import java.io.Serializable;
import java.util.List;
import java.util.stream.Collectors;

/** The number of actors that a user has asked for. */
public sealed interface PoolSize extends Serializable {
    record AllThatFit() implements PoolSize {}

    record Exactly(int actors) implements PoolSize {}

    record UpTo(int actors) implements PoolSize {}

    /** The actors to start on these nodes. Work of others is not counted, because it will end. */
    default int on(List<Cluster.Node> nodes, Resources each) {
        long fit =
                nodes.stream().mapToLong(node -> each.timesIn(node.capacity())).sum();
        return switch (this) {
            case UpTo(int actors) -> actors;
            case Exactly(int actors) when actors <= fit -> actors;
            case Exactly(int actors) -> throw tooLarge(actors, fit, nodes, each);
            case AllThatFit() when fit == 0 -> throw tooLarge(1, fit, nodes, each);
            case AllThatFit() -> fit >= Integer.MAX_VALUE ? nodes.size() : (int) fit;
        };
    }

    private static TableException tooLarge(int actors, long fit, List<Cluster.Node> nodes, Resources each) {
        String capacity = each.withoutSelectors().amounts().keySet().stream()
                .map(name -> name + "="
                        + nodes.stream()
                                .mapToDouble(node -> node.capacity().amount(name))
                                .sum())
                .collect(Collectors.joining(", ", "{", "}"));
        return new TableException(
                TableException.Code.TABLE_POOL_TOO_LARGE,
                "The pool needs " + actors + " actors with " + each.amounts() + " each, but the nodes have room for "
                        + fit + ": together they have " + capacity
                        + ". Lower the count or the resources, add nodes, or use upTo on a cluster that grows.");
    }
}
