package io.mobula.core.directory;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import io.mobula.core.message.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The free resources of each node while placements are planned. Used for one plan or pass only. */
final class FreeCapacity {
    static final class OfNode {
        final ClusterInfo.Site site;
        private Demand free;
        private int count;
        /** The room on the devices of the node. A part shares it with the whole. */
        private final long[] gpus;
        /** The whole free capacity of the node, if this is the part that one job may use; else null. */
        private final @Nullable OfNode around;

        private OfNode(ClusterInfo.Site site, Demand free, int count, long[] gpus, @Nullable OfNode around) {
            this.gpus = gpus;
            this.site = site;
            this.free = free;
            this.count = count;
            this.around = around;
        }

        ProcessId node() {
            return site.node();
        }

        Demand free() {
            return around == null ? free : Amounts.least(free, around.free);
        }

        int count() {
            return around == null ? count : around.count;
        }

        boolean holds(Demand demand) {
            return holdsAmounts(demand) && GpuDevices.fits(gpus, demand.gpus());
        }

        boolean holdsAll(List<Demand> demands) {
            return holdsAmounts(Amounts.sum(demands))
                    && GpuDevices.takeAll(
                            gpus.clone(), demands.stream().map(Demand::gpus).toList());
        }

        private boolean holdsAmounts(Demand demand) {
            return demand.fitsIn(free) && (around == null || demand.fitsIn(around.free));
        }

        /** Whether {@link FreeCapacity#leastLoaded} prefers this node to the other. */
        boolean isBetterThan(OfNode other, Demand demand, Siblings siblings) {
            int wishes = Selector.preferencesMet(demand, site.capacity());
            int others = Selector.preferencesMet(demand, other.site.capacity());
            if (wishes != others) return wishes > others;
            int bySiblings = siblings.compare(node(), other.node());
            return bySiblings != 0 ? bySiblings < 0 : count() < other.count();
        }

        void take(Demand demand) {
            free = Amounts.left(free, demand);
            count++;
            if (around != null) around.take(demand);
            else if (demand.gpus() > 0) GpuDevices.takeAll(gpus, List.of(demand.gpus()));
        }
    }

    private final List<OfNode> rooms;

    private FreeCapacity(List<OfNode> rooms) {
        this.rooms = rooms;
    }

    static FreeCapacity of(ClusterInfo cluster, Ledger ledger) {
        var rooms = new ArrayList<OfNode>();
        for (ClusterInfo.Site site : cluster.nodes()) {
            if (!cluster.takesNew(site.node())) continue;
            Ledger.Taken taken = ledger.at(site.node());
            rooms.add(new OfNode(
                    site,
                    Amounts.left(site.capacity(), taken.demand()),
                    taken.count(),
                    taken.gpuRoom(site.capacity()),
                    null));
        }
        return new FreeCapacity(rooms);
    }

    /** The part of each node that one job may use. Resources taken from it are also taken from this object. */
    FreeCapacity within(Map<ProcessId, Demand> allowed) {
        var parts = new ArrayList<OfNode>(rooms.size());
        for (OfNode room : rooms) parts.add(new OfNode(room.site, allowed.get(room.node()), 0, room.gpus, room));
        return new FreeCapacity(parts);
    }

    FreeCapacity copy() {
        var copies = new ArrayList<OfNode>(rooms.size());
        for (OfNode room : rooms) copies.add(new OfNode(room.site, room.free(), room.count(), room.gpus.clone(), null));
        return new FreeCapacity(copies);
    }

    /** The same nodes in another order, which depends on the seed. If several nodes are equally good, the first is chosen, so different seeds distribute the load. */
    FreeCapacity from(long seed) {
        if (rooms.size() < 2) return this;
        var turned = new ArrayList<OfNode>(rooms);
        Collections.rotate(turned, -Math.floorMod(seed, rooms.size()));
        return new FreeCapacity(turned);
    }

    List<OfNode> all() {
        return rooms;
    }

    /** Only nodes that have a process for this job. Resources taken from them are also taken from this object. */
    FreeCapacity of(ProcessId job, ClusterInfo cluster) {
        return only(node -> cluster.host(node, job).isPresent());
    }

    /** Only these nodes. Resources taken from them are also taken from this object. */
    FreeCapacity only(Predicate<ProcessId> nodes) {
        return new FreeCapacity(
                rooms.stream().filter(room -> nodes.test(room.node())).toList());
    }

    Optional<OfNode> at(ProcessId process) {
        for (OfNode room : rooms) if (room.node().equals(process.node())) return Optional.of(room);
        return Optional.empty();
    }

    /** The best node with room for an actor: the one that fulfils the most preferences, then the one with the fewest of its siblings, then the one with the fewest actors and bundles. */
    Optional<OfNode> leastLoaded(Demand demand, Siblings siblings) {
        OfNode best = null;
        for (OfNode room : rooms)
            if (room.holds(demand) && (best == null || room.isBetterThan(best, demand, siblings))) best = room;
        return Optional.ofNullable(best);
    }

    /** The node with room that has the least left afterwards. */
    Optional<OfNode> tightest(Demand demand, Predicate<OfNode> among) {
        return tightestOf(demand, room -> room.holds(demand) && among.test(room));
    }

    /** Like {@link #tightest}, for several demands on one node. */
    Optional<OfNode> tightestForAll(List<Demand> demands) {
        return tightestOf(Amounts.sum(demands), room -> room.holdsAll(demands));
    }

    private Optional<OfNode> tightestOf(Demand demand, Predicate<OfNode> withRoom) {
        OfNode best = null;
        double bestSlack = 0;
        for (OfNode room : rooms) {
            if (!withRoom.test(room)) continue;
            double slack = Amounts.slack(room.free(), demand);
            if (best != null && slack >= bestSlack) continue;
            best = room;
            bestSlack = slack;
        }
        return Optional.ofNullable(best);
    }

    /** The node with room where the demand fits the most times. */
    Optional<OfNode> widest(Demand demand, Predicate<OfNode> among) {
        OfNode best = null;
        double bestSlack = 0;
        for (OfNode room : rooms) {
            if (!room.holds(demand) || !among.test(room)) continue;
            double slack = units(room.free(), demand);
            if (best != null && slack <= bestSlack) continue;
            best = room;
            bestSlack = slack;
        }
        return Optional.ofNullable(best);
    }

    /** How many times the demand fits. */
    private static double units(Demand free, Demand demand) {
        double times = Double.MAX_VALUE;
        for (Demand.Amount amount : demand.amounts())
            if (amount.units() > 0) times = Math.min(times, free.units(amount.resource()) / (double) amount.units());
        return times;
    }
}
