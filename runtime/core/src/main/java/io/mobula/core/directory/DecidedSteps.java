package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.ActorEnd;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Opaque;
import io.mobula.core.message.WaitReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Applies decisions that are still valid. Between the decision and its log entry, the node may have died or run out of room. */
final class DecidedSteps {
    private DecidedSteps() {}

    static void apply(DirectoryUpdate update, DirectoryEntry.Decided decided, ClusterInfo cluster) {
        switch (decided) {
            case DirectoryEntry.ActorPlaced placed ->
                waitingActor(update, placed.actor(), placed.epoch())
                        .filter(actor -> fits(update, actor.spec(), placed.at(), cluster))
                        .ifPresent(actor -> update.place(actor, placed.at()));
            case DirectoryEntry.ActorWaits waits ->
                waitingActor(update, waits.actor(), waits.epoch())
                        .filter(actor -> !actor.state().equals(new ActorRecord.Waiting(waits.why())))
                        .ifPresent(actor -> update.explain(actor, waits.why()));
            case DirectoryEntry.ActorGivenUp given ->
                waitingActor(update, given.actor(), given.epoch())
                        .ifPresent(actor -> update.endForGood(
                                actor, end(given.why()), given.why().text(), Opaque.EMPTY));
            case DirectoryEntry.GroupPlaced placed ->
                waitingGroup(update, placed.group(), placed.epoch())
                        .filter(group -> fits(update, group, placed.nodes(), cluster))
                        .ifPresent(group -> update.place(group, placed.nodes()));
            case DirectoryEntry.GroupWaits waits ->
                waitingGroup(update, waits.group(), waits.epoch())
                        .filter(group -> !group.state().equals(new GroupRecord.Waiting(waits.why())))
                        .ifPresent(group -> update.explain(group, waits.why()));
            case DirectoryEntry.GroupGivenUp given ->
                waitingGroup(update, given.group(), given.epoch())
                        .ifPresent(group -> GroupSteps.giveUp(
                                update, group, end(given.why()), given.why().text()));
        }
    }

    private static ActorEnd end(WaitReason why) {
        return why.isQuota() ? ActorEnd.OVER_QUOTA : ActorEnd.INFEASIBLE;
    }

    private static Optional<ActorRecord> waitingActor(DirectoryUpdate update, ActorId id, int epoch) {
        return update.living(id, epoch).filter(actor -> actor.state() instanceof ActorRecord.Waiting);
    }

    private static Optional<GroupRecord> waitingGroup(DirectoryUpdate update, GroupId id, int epoch) {
        return update.livingGroup(id, epoch).filter(group -> group.state() instanceof GroupRecord.Waiting);
    }

    private static boolean fits(DirectoryUpdate update, ActorSpec spec, ProcessId at, ClusterInfo cluster) {
        Optional<ClusterInfo.Site> site = cluster.node(at);
        if (site.isEmpty() || !cluster.takesNew(at)) return false;
        if (spec.bundle().isEmpty())
            return spec.demand()
                    .fitsIn(Amounts.left(
                            site.get().capacity(), update.ledger().at(at).demand()));
        BundleId bundle = spec.bundle().get();
        GroupRecord group = update.view().groups().get(bundle.group());
        return group != null
                && group.state() instanceof GroupRecord.Ready ready
                && ready.nodes().get(bundle.index()).equals(at)
                && spec.demand()
                        .fitsIn(Amounts.left(
                                group.spec().bundles().get(bundle.index()),
                                update.ledger().in(bundle).demand()));
    }

    private static boolean fits(DirectoryUpdate update, GroupRecord group, List<ProcessId> nodes, ClusterInfo cluster) {
        Reservation before = update.reservation(group.id());
        if (nodes.size() != before.bundles().size()) return false;
        var taken = new TreeMap<ProcessId, Demand>();
        for (int i = 0; i < nodes.size(); i++) {
            Optional<ProcessId> kept = before.node(i);
            if (kept.isPresent() ? !kept.get().equals(nodes.get(i)) : !cluster.takesNew(nodes.get(i))) return false;
            Demand demand = group.spec().bundles().get(i);
            taken.merge(nodes.get(i), kept.isPresent() ? Demand.NONE : demand, Amounts::sum);
        }
        for (Map.Entry<ProcessId, Demand> one : taken.entrySet()) {
            Optional<ClusterInfo.Site> site = cluster.node(one.getKey());
            if (site.isEmpty()) return false;
            Demand left = Amounts.left(
                    site.get().capacity(), update.ledger().at(one.getKey()).demand());
            if (!one.getValue().fitsIn(left)) return false;
        }
        return true;
    }
}
