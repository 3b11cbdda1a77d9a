package io.mobula.tune.setup;

import io.mobula.api.Cluster;
import io.mobula.api.resource.Resources;
import java.util.OptionalInt;

/**
 * The number of trials that may run at the same time: the user's setting, or as many as the nodes of the cluster have resources for.
 *
 * <p>Cost: no message is sent.
 */
public record ConcurrencyLimit(Cluster cluster, Resources each, OptionalInt asked) {
    /** Returns the current limit, at least 1. If the cluster cannot run even one trial, the runtime reports that when the trial is submitted. */
    public int now() {
        if (asked.isPresent()) return asked.getAsInt();
        long room = 0;
        for (Cluster.Node node : cluster.nodes()) room += room(node);
        return Math.clamp(room, 1, Options.MAX_TRIALS);
    }

    /** The number of trials that fit on the node if it has no other work. */
    public long room(Cluster.Node node) {
        Resources capacity = node.capacity();
        return each.amounts().entrySet().stream()
                .filter(need -> need.getValue() > 0)
                .mapToLong(
                        need -> (long) Math.min(Options.MAX_TRIALS, capacity.amount(need.getKey()) / need.getValue()))
                .min()
                .orElse(Options.MAX_TRIALS);
    }
}
