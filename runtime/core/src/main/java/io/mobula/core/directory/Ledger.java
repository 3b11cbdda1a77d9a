package io.mobula.core.directory;

import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import java.util.Collections;
import java.util.Comparator;
import org.pcollections.TreePMap;

/**
 * The resources that actors and bundles use on each node, and that actors use in each bundle. All processes of a node are counted together. Tasks are not included, because actors and bundles
 * have priority over them.
 */
public record Ledger(TreePMap<ProcessId, Taken> nodes, TreePMap<BundleId, Taken> bundles) {
    private static final Taken NOTHING = new Taken(Demand.NONE, 0, TreePMap.empty());

    public static final Ledger EMPTY = new Ledger(
            TreePMap.empty(),
            TreePMap.empty(Comparator.comparing(BundleId::group).thenComparingInt(BundleId::index)));

    /**
     * The resources that actors and bundles use together in one place.
     *
     * @param count number of the actors and bundles, including those that need no resources
     * @param gpus for each amount of GPUs above 0, the number of those that use it
     */
    public record Taken(Demand demand, int count, TreePMap<Long, Integer> gpus) {
        Taken plus(Demand more) {
            return new Taken(Amounts.sum(demand, more), count + 1, counting(more.gpus(), 1));
        }

        Taken minus(Demand less) {
            return new Taken(Amounts.minus(demand, less), count - 1, counting(less.gpus(), -1));
        }

        private TreePMap<Long, Integer> counting(long units, int change) {
            if (units == 0) return gpus;
            int users = gpus.getOrDefault(units, 0) + change;
            return users == 0 ? gpus.minus(units) : gpus.plus(units, users);
        }

        /** The room that is left on the devices if these amounts are packed well. Only the node knows the real one. */
        long[] gpuRoom(Demand capacity) {
            long[] room = GpuDevices.room(capacity.gpus());
            gpus.descendingMap().forEach((units, users) -> GpuDevices.takeAll(room, Collections.nCopies(users, units)));
            return room;
        }
    }

    public Taken at(ProcessId node) {
        return nodes.getOrDefault(node.node(), NOTHING);
    }

    public Taken in(BundleId bundle) {
        return bundles.getOrDefault(bundle, NOTHING);
    }

    Ledger taking(ProcessId node, Demand demand) {
        return new Ledger(nodes.plus(node.node(), at(node).plus(demand)), bundles);
    }

    Ledger givingBack(ProcessId node, Demand demand) {
        Taken rest = at(node).minus(demand);
        return new Ledger(rest.count() == 0 ? nodes.minus(node.node()) : nodes.plus(node.node(), rest), bundles);
    }

    /** Adds an actor. An actor in a bundle also counts on its node, but without resources, because the bundle has taken them. The count is used to find the least loaded node. */
    Ledger taking(ActorSpec spec, ProcessId at) {
        if (spec.bundle().isEmpty()) return taking(at, spec.demand());
        BundleId bundle = spec.bundle().get();
        return new Ledger(
                nodes.plus(at.node(), at(at).plus(Demand.NONE)),
                bundles.plus(bundle, in(bundle).plus(spec.demand())));
    }

    Ledger givingBack(ActorSpec spec, ProcessId at) {
        if (spec.bundle().isEmpty()) return givingBack(at, spec.demand());
        BundleId bundle = spec.bundle().get();
        Taken rest = in(bundle).minus(spec.demand());
        return new Ledger(nodes, rest.count() == 0 ? bundles.minus(bundle) : bundles.plus(bundle, rest))
                .givingBack(at, Demand.NONE);
    }
}
