package io.mobula.core.directory;

import io.mobula.core.id.ActorId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.JobShare;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The free resources of the cluster for each job, during one pass of decisions. A job with a quota sees only its part of each node. */
final class JobCapacities {
    /**
     * The resources that one job can use on each node, during one pass of placement.
     *
     * @param sites each node with the largest capacity that the job could ever use
     * @param limit text about the quota for messages; empty without a quota
     * @param obstacles demands that did not fit in this pass, and the reasons
     */
    record JobCapacity(FreeCapacity rooms, List<ClusterInfo.Site> sites, String limit, Map<Demand, String> obstacles) {}

    private final Directory directory;
    private final ClusterInfo cluster;
    private final JobCapacity whole;
    private final Map<ProcessId, JobCapacity> ofJobs = new HashMap<>();

    JobCapacities(Directory directory, ClusterInfo cluster) {
        this.directory = directory;
        this.cluster = cluster;
        this.whole =
                new JobCapacity(FreeCapacity.of(cluster, directory.ledger()), cluster.nodes(), "", new HashMap<>());
    }

    JobCapacity of(ProcessId job) {
        JobShare jobShare = cluster.jobShare(job);
        return jobShare.isCapped() ? ofJobs.computeIfAbsent(job, _ -> within(job, jobShare)) : whole;
    }

    private JobCapacity within(ProcessId job, JobShare jobShare) {
        Map<ProcessId, Demand> taken = taken(job);
        List<ClusterInfo.Site> sites = cluster.nodes().stream()
                .map(site -> new ClusterInfo.Site(site.node(), site.name(), jobShare.of(site.capacity())))
                .toList();
        var left = new TreeMap<ProcessId, Demand>();
        for (ClusterInfo.Site site : sites)
            left.put(site.node(), Amounts.left(site.capacity(), taken.getOrDefault(site.node(), Demand.NONE)));
        return new JobCapacity(whole.rooms.within(left), sites, " within " + jobShare.quotaInWords(), new HashMap<>());
    }

    /** Resources that the job's actors and bundles use on each node. Computed only for jobs with a quota. */
    private Map<ProcessId, Demand> taken(ProcessId job) {
        var taken = new TreeMap<ProcessId, Demand>();
        for (Subject subject : directory.dependents().of(job)) {
            if (!(subject instanceof Subject.OfActor(ActorId id))) continue;
            ActorRecord actor = directory.view().actors().get(id);
            if (!actor.spec().job().equals(job) || actor.spec().bundle().isPresent()) continue;
            switch (actor.state()) {
                case ActorRecord.Placed(ProcessId at) ->
                    taken.merge(at.node(), actor.spec().demand(), Amounts::sum);
                case ActorRecord.Alive(ProcessId at) ->
                    taken.merge(at.node(), actor.spec().demand(), Amounts::sum);
                case ActorRecord.Waiting _, ActorRecord.Dead _ -> {}
            }
        }
        directory.reservations().forEach((id, reservation) -> {
            GroupSpec spec = directory.view().groups().get(id).spec();
            if (!spec.job().equals(job)) return;
            for (int i = 0; i < spec.bundles().size(); i++) {
                Demand bundle = spec.bundles().get(i);
                reservation.node(i).ifPresent(at -> taken.merge(at.node(), bundle, Amounts::sum));
            }
        });
        return taken;
    }
}
