package io.mobula.core.directory;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Demand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Chooses nodes for all bundles of a group, or for none. Bundles that have a node keep it. Large bundles are placed first, because small ones fit into the gaps.
 *
 * <p>The algorithm is greedy. If a PACK or SPREAD group needs almost the whole cluster, a possible arrangement may not be found. The group then waits until there is more room.
 */
final class GroupPlan {
    private final GroupSpec spec;
    private final FreeCapacity rooms;
    private final ProcessId[] nodes;

    /** Number of this group's bundles on each node. */
    private final SortedMap<ProcessId, Integer> bundlesAt = new TreeMap<>();

    private GroupPlan(GroupSpec spec, Reservation kept, FreeCapacity rooms) {
        this.spec = spec;
        this.rooms = rooms;
        this.nodes = new ProcessId[spec.bundles().size()];
        for (int i = 0; i < nodes.length; i++) {
            int bundle = i;
            kept.node(i).ifPresent(host -> settle(bundle, host.node()));
        }
    }

    /**
     * The node of each bundle, or empty if they do not fit.
     *
     * @param rooms free resources, without those of bundles that keep their node; changed only if there is a plan
     */
    static Optional<List<ProcessId>> make(GroupSpec spec, Reservation kept, FreeCapacity rooms) {
        FreeCapacity draft = rooms.copy().from(spec.id().low());
        var plan = new GroupPlan(spec, kept, draft);
        boolean done = switch (spec.strategy()) {
            case STRICT_PACK -> plan.onOneNode();
            case STRICT_SPREAD -> plan.each(plan::onNodeOfItsOwn);
            case SPREAD -> plan.each(plan::onFewestOfGroup);
            case PACK -> (plan.anyLeft() && plan.bundlesAt.isEmpty() && plan.onOneNode()) || plan.each(plan::packed);
        };
        if (!done) return Optional.empty();
        for (int i = 0; i < plan.nodes.length; i++) {
            if (kept.node(i).isPresent()) continue;
            rooms.at(plan.nodes[i]).orElseThrow().take(spec.bundles().get(i));
        }
        return Optional.of(List.of(plan.nodes));
    }

    private interface Choice {
        Optional<FreeCapacity.OfNode> room(Demand bundle);
    }

    private boolean anyLeft() {
        for (ProcessId node : nodes) if (node == null) return true;
        return false;
    }

    private void settle(int bundle, ProcessId node) {
        nodes[bundle] = node;
        bundlesAt.merge(node, 1, Integer::sum);
    }

    private boolean each(Choice choice) {
        List<Integer> open = IntStream.range(0, nodes.length)
                .filter(i -> nodes[i] == null)
                .boxed()
                .sorted(Comparator.comparingLong(
                        (Integer i) -> -size(spec.bundles().get(i))))
                .toList();
        for (int bundle : open) {
            Demand demand = spec.bundles().get(bundle);
            Optional<FreeCapacity.OfNode> room = choice.room(demand);
            if (room.isEmpty()) return false;
            room.get().take(demand);
            settle(bundle, room.get().node());
        }
        return true;
    }

    /** Orders bundles by their CPUs, or by their number of resources if they need no CPU. */
    private static long size(Demand demand) {
        long cpus = demand.units("cpu");
        return cpus > 0 ? cpus : demand.amounts().size();
    }

    private boolean onOneNode() {
        var open = new ArrayList<Demand>();
        for (int i = 0; i < nodes.length; i++)
            if (nodes[i] == null) open.add(spec.bundles().get(i));
        Optional<FreeCapacity.OfNode> room = bundlesAt.isEmpty()
                ? rooms.tightestForAll(open)
                : rooms.at(bundlesAt.firstKey()).filter(kept -> kept.holdsAll(open));
        if (room.isEmpty()) return false;
        for (int i = 0; i < nodes.length; i++)
            if (nodes[i] == null) settle(i, room.get().node());
        return true;
    }

    private Optional<FreeCapacity.OfNode> onNodeOfItsOwn(Demand bundle) {
        return rooms.tightest(bundle, room -> !bundlesAt.containsKey(room.node()));
    }

    private Optional<FreeCapacity.OfNode> onFewestOfGroup(Demand bundle) {
        int fewest = Integer.MAX_VALUE;
        for (FreeCapacity.OfNode room : rooms.all()) if (room.holds(bundle)) fewest = Math.min(fewest, count(room));
        int least = fewest;
        return rooms.widest(bundle, room -> count(room) == least);
    }

    /** Prefers nodes with other bundles of the group, then the node where the most bundles of this size fit. */
    private Optional<FreeCapacity.OfNode> packed(Demand bundle) {
        return rooms.tightest(bundle, room -> count(room) > 0).or(() -> rooms.widest(bundle, _ -> true));
    }

    private int count(FreeCapacity.OfNode room) {
        return bundlesAt.getOrDefault(room.node(), 0);
    }
}
