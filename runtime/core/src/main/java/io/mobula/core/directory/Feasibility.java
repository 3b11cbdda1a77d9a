package io.mobula.core.directory;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.GpuDevices;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.message.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/** Finds out whether the current cluster could meet a demand if it were empty, and explains why not. */
public final class Feasibility {
    private static final String NODE_LABEL = Selector.label(Selector.NODE, "");

    /** Stands for the id of a node that has not joined yet. */
    private static final ProcessId FUTURE_NODE = ProcessId.node(1, 1);

    private Feasibility() {}

    static Optional<String> obstacle(Demand demand, List<ClusterInfo.Site> sites) {
        for (ClusterInfo.Site site : sites) if (demand.fitsIn(site.capacity())) return Optional.empty();
        return Optional.of("no node can provide " + demand + "; " + nearest(demand, sites));
    }

    static Optional<String> obstacle(GroupSpec group, List<ClusterInfo.Site> sites) {
        return amountsObstacle(group, sites).or(() -> devicesObstacle(group, sites));
    }

    /** Whether an autoscaler would start a node for this demand of a job. */
    static boolean isOffered(Demand demand, ProcessId job, ClusterInfo cluster) {
        return cluster.offers().stream()
                .anyMatch(offer -> demand.fitsIn(cluster.jobShare(job).of(offer.capacity())));
    }

    /** Whether the group would fit if the autoscalers added all their nodes to these. */
    static boolean isOffered(GroupSpec group, List<ClusterInfo.Site> sites, ClusterInfo cluster) {
        if (group.bundles().size() == 1) return isOffered(group.bundles().getFirst(), group.job(), cluster);
        var grown = new ArrayList<>(sites);
        for (NodeOffer offer : cluster.offers()) {
            var site = new ClusterInfo.Site(
                    FUTURE_NODE, "a new node", cluster.jobShare(group.job()).of(offer.capacity()));
            grown.addAll(Collections.nCopies(
                    Math.clamp(offer.more(), 0, group.bundles().size()), site));
        }
        return obstacle(group, grown).isEmpty();
    }

    /** Fractions of GPUs may fit by their sum and yet not on the devices. */
    private static Optional<String> devicesObstacle(GroupSpec group, List<ClusterInfo.Site> sites) {
        long least = group.bundles().stream()
                .mapToLong(Demand::gpus)
                .filter(units -> units > 0)
                .min()
                .orElse(0);
        if (least == 0) return Optional.empty();
        long count =
                group.bundles().stream().filter(bundle -> bundle.gpus() > 0).count();
        LongSummaryStatistics rooms = sites.stream()
                .mapToLong(site -> GpuDevices.times(least, site.capacity().gpus()))
                .summaryStatistics();
        long room = group.strategy() == GroupSpec.Strategy.STRICT_PACK ? rooms.getMax() : rooms.getSum();
        if (count <= room) return Optional.empty();
        var each = new Demand(List.of(new Demand.Amount(GpuDevices.GPU, least)));
        return Optional.of(count + " bundles need at least " + each + " each, and the GPUs have room for " + room
                + ", because no bundle can be split between nodes, and no fraction between devices");
    }

    private static Optional<String> amountsObstacle(GroupSpec group, List<ClusterInfo.Site> sites) {
        List<Demand> bundles = group.bundles();
        if (group.strategy() == GroupSpec.Strategy.STRICT_PACK)
            return obstacle(Amounts.sum(bundles), sites)
                    .map(why -> "all bundles have to be on one node (STRICT_PACK), and " + why);
        for (Demand bundle : bundles) {
            Optional<String> why = obstacle(bundle, sites);
            if (why.isPresent()) return why;
        }
        int nodes = sites.size();
        if (group.strategy() == GroupSpec.Strategy.STRICT_SPREAD && bundles.size() > nodes)
            return Optional.of("each of " + bundles.size()
                    + " bundles needs a node of its own (STRICT_SPREAD), and the cluster has " + nodes);
        Demand all = Amounts.sum(bundles).resources();
        Demand cluster = Demand.NONE;
        for (ClusterInfo.Site site : sites)
            cluster = Amounts.sum(cluster, site.capacity().resources());
        return all.fitsIn(cluster)
                ? Optional.empty()
                : Optional.of("all bundles together take " + all + ", and the whole cluster has " + cluster);
    }

    /** Describes the node that lacks the least, for example {@code the nearest is node-2 with 2 cpu, which lacks 2 cpu}. */
    public static String nearest(Demand demand, List<ClusterInfo.Site> sites) {
        ClusterInfo.Site nearest = null;
        double least = Double.MAX_VALUE;
        for (ClusterInfo.Site site : sites) {
            double lack = lack(demand, site.capacity());
            if (nearest != null && lack >= least) continue;
            nearest = site;
            least = lack;
        }
        if (nearest == null) return "the cluster has no node";
        return absentNode(demand, sites)
                        .map(name -> "no node is named " + name + ", it has left or never joined; ")
                        .orElse("")
                + "the nearest is " + nearest.name() + " with "
                + nearest.capacity().resources() + ", " + lacks(demand, nearest.capacity());
    }

    /** The node that the demand names, if the cluster has no such node. */
    private static Optional<String> absentNode(Demand demand, List<ClusterInfo.Site> sites) {
        for (Demand.Amount amount : demand.amounts()) {
            if (!amount.resource().startsWith(NODE_LABEL)) continue;
            if (sites.stream().noneMatch(site -> site.capacity().units(amount.resource()) > 0))
                return Optional.of(amount.resource().substring(NODE_LABEL.length()));
        }
        return Optional.empty();
    }

    /** Measures how much is missing. A label condition that is not fulfilled counts like a resource that is missing completely. */
    private static double lack(Demand demand, Demand capacity) {
        double lack = 0;
        for (Demand.Amount amount : demand.amounts()) {
            long missing = amount.units() - capacity.units(amount.resource());
            if (missing > 0) lack += missing / (double) amount.units();
        }
        return lack;
    }

    /** Describes what the node lacks. Call it only for a demand that does not fit. */
    public static String lacks(Demand demand, Demand capacity) {
        var missing = new ArrayList<Demand.Amount>();
        var untrue = new ArrayList<String>();
        for (Demand.Amount amount : demand.amounts()) {
            long units = amount.units() - capacity.units(amount.resource());
            if (units <= 0) continue;
            if (Selector.isSelector(amount.resource())) untrue.add(Selector.text(amount.resource()));
            else missing.add(new Demand.Amount(amount.resource(), units));
        }
        String text = missing.isEmpty() ? "" : "which lacks " + new Demand(missing);
        if (untrue.isEmpty()) return text.isEmpty() ? "which lacks nothing" : text;
        return (text.isEmpty() ? "of which " : text + " and of which ")
                + String.join(", ", untrue)
                + (untrue.size() == 1 ? " is not true" : " are not true");
    }
}
