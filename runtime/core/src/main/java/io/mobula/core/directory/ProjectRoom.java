package io.mobula.core.directory;

import io.mobula.api.spi.ProjectName;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.WaitReason;
import io.mobula.core.share.Compute;
import io.mobula.core.share.QuotaTexts;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The part of each project's quota that its actors and bundles leave, during one pass of decisions. Work beyond it gets no
 * node, because it would wait there and keep other projects from the node's resources.
 */
final class ProjectRoom {
    /** @param isFinal whether the work needs more than the whole quota */
    record Obstacle(WaitReason why, boolean isFinal) {}

    private final Directory directory;
    private final ClusterInfo cluster;

    /** Counted when the first project with a quota asks. */
    private @Nullable Map<ProjectName, Compute> taken;

    ProjectRoom(Directory directory, ClusterInfo cluster) {
        this.directory = directory;
        this.cluster = cluster;
    }

    Optional<Obstacle> obstacle(ProcessId job, Demand demand) {
        ProjectName project = cluster.jobShare(job).project();
        Compute quota = cluster.quota(project);
        Compute needed = Compute.of(demand);
        if (quota.isUnlimited() || needed.isNone()) return Optional.empty();
        if (!needed.fitsIn(quota)) return Optional.of(new Obstacle(reason(QuotaTexts.tooSmall(project, quota)), true));
        if (needed.fitsIn(quota.minus(taken().getOrDefault(project, Compute.NONE)))) return Optional.empty();
        return Optional.of(new Obstacle(reason(QuotaTexts.inUse(project, quota)), false));
    }

    private static WaitReason reason(String text) {
        return new WaitReason(WaitReason.Kind.QUOTA, text);
    }

    /** Counts work that got a node after {@link #obstacle} had found nothing. */
    void take(ProcessId job, Demand demand) {
        if (taken != null) taken.merge(cluster.jobShare(job).project(), Compute.of(demand), Compute::plus);
    }

    private Map<ProjectName, Compute> taken() {
        if (taken != null) return taken;
        taken = new TreeMap<>();
        for (ActorRecord actor : directory.view().actors().values())
            if (actor.host().isPresent() && actor.spec().bundle().isEmpty())
                take(actor.spec().job(), actor.spec().demand());
        directory.reservations().forEach((id, reservation) -> {
            GroupSpec group = directory.view().groups().get(id).spec();
            take(group.job(), Amounts.left(Amounts.sum(group.bundles()), unplaced(group, reservation)));
        });
        return taken;
    }

    /** The sum of the bundles that have no node. */
    static Demand unplaced(GroupSpec group, Reservation reservation) {
        Demand sum = Demand.NONE;
        for (int i = 0; i < group.bundles().size(); i++)
            if (reservation.node(i).isEmpty())
                sum = Amounts.sum(sum, group.bundles().get(i));
        return sum;
    }
}
