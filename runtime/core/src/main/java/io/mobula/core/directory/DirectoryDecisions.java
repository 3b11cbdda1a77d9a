package io.mobula.core.directory;

import io.mobula.core.directory.JobCapacities.JobCapacity;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import io.mobula.core.message.WaitReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Chooses nodes for waiting actors and groups. The oldest come first; those that do not fit are skipped.
 *
 * <p>An actor in a bundle goes to the bundle's node once the group is ready. Other actors go to the node with the fewest of their {@link Siblings}, then with the fewest actors and bundles, among those with enough resources. If several nodes
 * are equal, the actor's id decides, so that consecutive actors do not all start on the first node. For groups, see {@link GroupPlan}.
 *
 * <p>An actor or group that had a node before waits for a suitable node without a time limit, because the restart of a node must not end what ran on it.
 *
 * <p>Cost: O(waiting × nodes). A demand that did not fit is not tried again in the same pass.
 */
public final class DirectoryDecisions {
    /** Maximum number of placements in one pass, which keeps log entries small. The next pass continues. */
    static final int PER_PASS = 1_024;

    private static final String AGAIN = "; it had a node before, and waits until one like it is back";
    private static final String OFFERED = "; it waits for the autoscaler";

    private final Directory directory;
    private final ClusterInfo cluster;
    private final AwaitedHosts awaited;

    private final JobCapacities capacities;
    private final ProjectRoom projects;
    private final List<DirectoryEntry.Decided> decided = new ArrayList<>();
    private final List<Infeasible> infeasible = new ArrayList<>();

    /** Resources of bundles that actors placed in this pass will use. */
    private final Map<BundleId, Demand> inBundles = new HashMap<>();

    /** The siblings of the actors in this pass, by the common start of their names. */
    private final Map<ActorName, Siblings> siblings = new HashMap<>();

    /** An actor or group that never had a node and cannot fit into the current cluster, even if it were empty and all offered nodes had joined. */
    public record Infeasible(Subject subject, int epoch, String why) {}

    /**
     * The result of one pass over the waiting actors and groups.
     *
     * @param infeasible all waiting actors and groups that cannot fit into the current cluster
     */
    public record Decisions(List<DirectoryEntry.Decided> entries, List<Infeasible> infeasible) {}

    private DirectoryDecisions(Directory directory, ClusterInfo cluster, AwaitedHosts awaited) {
        this.directory = directory;
        this.cluster = cluster;
        this.awaited = awaited;
        this.projects = new ProjectRoom(directory, cluster);
        this.capacities = new JobCapacities(directory, cluster);
    }

    public static Decisions decide(Directory directory, ClusterInfo cluster) {
        return decide(directory, cluster, new AwaitedHosts(Long.MAX_VALUE));
    }

    /** @param awaited the executors that were asked for; actors and groups wait for one if that improves the placement */
    public static Decisions decide(Directory directory, ClusterInfo cluster, AwaitedHosts awaited) {
        if (directory.waiting().isEmpty()) return new Decisions(List.of(), List.of());
        var pass = new DirectoryDecisions(directory, cluster, awaited);
        for (Subject subject : directory.waiting().values()) {
            if (pass.decided.size() >= PER_PASS) break;
            switch (subject) {
                case Subject.OfActor actor ->
                    pass.decide(directory.view().actors().get(actor.id()));
                case Subject.OfGroup group ->
                    pass.decide(directory.view().groups().get(group.id()));
            }
        }
        return new Decisions(pass.decided, pass.infeasible);
    }

    private void decide(ActorRecord actor) {
        ActorSpec spec = actor.spec();
        if (spec.bundle().isPresent()) {
            decideInBundle(actor, spec.bundle().get());
            return;
        }
        Optional<ProjectRoom.Obstacle> quota = projects.obstacle(spec.job(), spec.demand());
        if (quota.isPresent()) {
            if (quota.get().isFinal() && actor.epoch() <= 1)
                decided.add(new DirectoryEntry.ActorGivenUp(
                        actor.id(), actor.epoch(), quota.get().why()));
            else waits(actor, quota.get().why());
            return;
        }
        JobCapacity capacity = capacities.of(spec.job());
        String obstacle = capacity.obstacles().get(spec.demand());
        if (obstacle == null) {
            if (placeOrAwait(actor, capacity.rooms().from(spec.id().low()))) return;
            obstacle = Feasibility.obstacle(spec.demand(), capacity.sites()).orElseGet(() -> noRoom(spec.demand()))
                    + capacity.limit();
            capacity.obstacles().put(spec.demand(), obstacle);
        }
        if (Feasibility.obstacle(spec.demand(), capacity.sites()).isPresent())
            obstacle = Feasibility.isOffered(spec.demand(), spec.job(), cluster)
                    ? obstacle + OFFERED
                    : neverFits(new Subject.OfActor(actor.id()), actor.epoch(), obstacle);
        waits(actor, obstacle);
    }

    private Siblings siblingsOf(ActorSpec actor) {
        return Siblings.prefix(actor)
                .map(prefix -> siblings.computeIfAbsent(prefix, _ -> Siblings.of(prefix, directory)))
                .orElseGet(Siblings::new);
    }

    /** Chooses a node, and has it start an executor if the job has none there. Returns false if no node has room. */
    private boolean placeOrAwait(ActorRecord actor, FreeCapacity all) {
        ActorSpec spec = actor.spec();
        Demand demand = spec.demand();
        Siblings others = siblingsOf(spec);
        FreeCapacity expected = expected(all, spec.job());
        List<ProcessId> asked = actor.state() instanceof ActorRecord.Waiting(WaitReason why) ? why.nodes() : List.of();
        Optional<FreeCapacity.OfNode> best = expected.leastLoaded(demand, others);
        Optional<FreeCapacity.OfNode> room = expected.only(asked::contains)
                .leastLoaded(demand, others) // an earlier choice stands
                .or(() -> all.of(spec.job(), cluster)
                        .leastLoaded(demand, others)
                        .filter(ready -> !best.orElseThrow().isBetterThan(ready, demand, others)))
                .or(() -> best);
        if (room.isEmpty()) {
            Optional<FreeCapacity.OfNode> overdue = all.leastLoaded(demand, others);
            overdue.ifPresent(late -> waits(actor, awaited.await(spec.job(), List.of(late.node()))));
            return overdue.isPresent();
        }
        ProcessId node = room.get().node();
        room.get().take(demand); // also while it waits, so that the next actors have other nodes start at once
        others.add(spec.name(), node);
        projects.take(spec.job(), demand);
        cluster.host(node, spec.job())
                .ifPresentOrElse(
                        host -> placed(actor, host), () -> waits(actor, awaited.await(spec.job(), List.of(node))));
        return true;
    }

    /** The nodes that have an executor for the job, or can be expected to start one soon. */
    private FreeCapacity expected(FreeCapacity all, ProcessId job) {
        return all.only(node -> !awaited.isOverdue(job, node));
    }

    /**
     * Records the actor or group as infeasible if it never had a node.
     *
     * @return the reason why it waits
     */
    private String neverFits(Subject subject, int epoch, String why) {
        if (epoch > 1) return why + AGAIN;
        infeasible.add(new Infeasible(subject, epoch, why));
        return why;
    }

    private String neverFits(GroupRecord group, JobCapacity capacity, String obstacle) {
        String why = obstacle + capacity.limit();
        return Feasibility.isOffered(group.spec(), capacity.sites(), cluster)
                ? why + OFFERED
                : neverFits(new Subject.OfGroup(group.id()), group.epoch(), why);
    }

    private void decideInBundle(ActorRecord actor, BundleId bundle) {
        GroupRecord group = directory.view().groups().get(bundle.group());
        if (!(group.state() instanceof GroupRecord.Ready ready)) {
            if (!group.spec().detached()) waits(actor, bundle.group() + " is not reserved yet");
            else if (group.lacksRoom() && group.state() instanceof GroupRecord.Waiting(WaitReason why))
                waits(actor, why);
            else waits(actor, AwaitedHosts.OWN_PROCESS);
            return;
        }
        if (!cluster.takesNew(ready.nodes().get(bundle.index()))) {
            waits(actor, "the node of " + bundle + " is drained");
            return;
        }
        Demand taken = Amounts.sum(directory.ledger().in(bundle).demand(), inBundles.getOrDefault(bundle, Demand.NONE));
        Demand left = Amounts.left(group.spec().bundles().get(bundle.index()), taken);
        Demand demand = actor.spec().demand();
        if (demand.fitsIn(left)) {
            inBundles.merge(bundle, demand, Amounts::sum);
            placed(actor, ready.nodes().get(bundle.index()));
        } else {
            waits(actor, bundle + " has not " + demand + " left beside its other actors");
        }
    }

    private ProcessId host(ProcessId node, ProcessId job) {
        return cluster.host(node, job).orElseThrow();
    }

    private void placed(ActorRecord actor, ProcessId at) {
        decided.add(new DirectoryEntry.ActorPlaced(actor.id(), actor.epoch(), at));
    }

    private void waits(ActorRecord actor, String why) {
        waits(actor, WaitReason.other(why));
    }

    /** Records the reason for waiting only if it has changed, to avoid needless log entries. */
    private void waits(ActorRecord actor, WaitReason why) {
        if (!actor.state().equals(new ActorRecord.Waiting(why)))
            decided.add(new DirectoryEntry.ActorWaits(actor.id(), actor.epoch(), why));
    }

    private void decide(GroupRecord group) {
        GroupSpec spec = group.spec();
        Reservation kept = directory.reservations().get(group.id());
        Optional<ProjectRoom.Obstacle> quota = projects.obstacle(spec.job(), ProjectRoom.unplaced(spec, kept));
        if (quota.isPresent()) {
            if (quota.get().isFinal() && group.epoch() <= 1)
                decided.add(new DirectoryEntry.GroupGivenUp(
                        group.id(), group.epoch(), quota.get().why()));
            else waits(group, quota.get().why());
            return;
        }
        if (spec.detached()) {
            // No process starts before its actor exists, whose name may be taken.
            directory.detachedActorOf(spec).ifPresent(actor -> decideProcess(group, kept, actor.spec()));
            return;
        }
        // A node itself starts the separate processes that a group asks for.
        JobCapacity capacity = capacities.of(spec.job());
        FreeCapacity rooms = capacity.rooms();
        boolean apart = spec.process().isPresent();
        FreeCapacity hosting = apart ? rooms : rooms.of(spec.job(), cluster);
        FreeCapacity expected = expected(rooms, spec.job());
        if (!apart && isBetterOnAll(spec, kept, hosting, expected) && placeOrAwait(group, kept, expected)) return;
        Optional<List<ProcessId>> nodes = GroupPlan.make(spec, kept, hosting);
        if (nodes.isPresent()) {
            placed(group, kept, nodes.get());
            return;
        }
        if (hosting.all().size() < rooms.all().size()
                && (placeOrAwait(group, kept, expected) || placeOrAwait(group, kept, rooms))) return;
        String why = Feasibility.obstacle(spec, capacity.sites())
                .map(never -> neverFits(group, capacity, never))
                .orElseGet(() -> "there is no room for all its bundles at once ("
                        + group.spec().strategy() + " of "
                        + group.spec().bundles().size() + ", "
                        + Amounts.sum(group.spec().bundles()) + " together)" + capacity.limit());
        waits(group, why);
    }

    /** Places the process of a detached actor where the actor itself would go, so that siblings are spread. */
    private void decideProcess(GroupRecord group, Reservation kept, ActorSpec actor) {
        Demand demand = group.spec().bundles().getFirst();
        JobCapacity capacity = capacities.of(actor.job());
        Siblings others = siblingsOf(actor);
        Optional<FreeCapacity.OfNode> room =
                capacity.rooms().from(actor.id().low()).leastLoaded(demand, others);
        if (room.isPresent()) {
            room.get().take(demand);
            others.add(actor.name(), room.get().node());
            placed(group, kept, List.of(room.get().node()));
            return;
        }
        waits(
                group,
                Feasibility.obstacle(demand, capacity.sites())
                        .map(never -> neverFits(group, capacity, never))
                        .orElseGet(() -> noRoom(demand) + capacity.limit()));
    }

    private static String noRoom(Demand demand) {
        return "no node has " + demand + " left beside its other actors and bundles";
    }

    /** Plans the group on these nodes, and has those start an executor that lack one. Returns false if it does not fit. */
    private boolean placeOrAwait(GroupRecord group, Reservation kept, FreeCapacity rooms) {
        ProcessId job = group.spec().job();
        Optional<List<ProcessId>> nodes = GroupPlan.make(group.spec(), kept, rooms);
        if (nodes.isEmpty()) return false;
        List<ProcessId> lacking = nodes.get().stream()
                .filter(node -> cluster.host(node, job).isEmpty())
                .toList();
        if (lacking.isEmpty()) placed(group, kept, nodes.get());
        else waits(group, awaited.await(job, lacking));
        return true;
    }

    private void placed(GroupRecord group, Reservation kept, List<ProcessId> nodes) {
        GroupSpec spec = group.spec();
        projects.take(spec.job(), ProjectRoom.unplaced(spec, kept));
        var hosts = new ArrayList<ProcessId>();
        for (int i = 0; i < nodes.size(); i++) {
            ProcessId node = nodes.get(i);
            hosts.add(kept.node(i).orElseGet(() -> spec.process().isPresent() ? node : host(node, spec.job())));
        }
        decided.add(new DirectoryEntry.GroupPlaced(group.id(), group.epoch(), hosts));
    }

    private void waits(GroupRecord group, String why) {
        waits(group, WaitReason.other(why));
    }

    private void waits(GroupRecord group, WaitReason why) {
        if (!group.state().equals(new GroupRecord.Waiting(why)))
            decided.add(new DirectoryEntry.GroupWaits(group.id(), group.epoch(), why));
    }

    /** Whether the strategy is fulfilled better if the group waits for processes that are still starting. */
    private static boolean isBetterOnAll(GroupSpec spec, Reservation kept, FreeCapacity hosting, FreeCapacity all) {
        if (hosting.all().size() == all.all().size()) return false;
        long best = nodesOf(GroupPlan.make(spec, kept, all.copy()));
        long now = nodesOf(GroupPlan.make(spec, kept, hosting.copy()));
        if (now == 0) return false; // the group has to wait anyway; the caller finds the reason
        return switch (spec.strategy()) {
            case SPREAD -> best > now;
            case PACK -> best > 0 && best < now;
            case STRICT_PACK, STRICT_SPREAD -> false;
        };
    }

    private static long nodesOf(Optional<List<ProcessId>> plan) {
        return plan.stream()
                .flatMap(List::stream)
                .map(ProcessId::node)
                .distinct()
                .count();
    }
}
