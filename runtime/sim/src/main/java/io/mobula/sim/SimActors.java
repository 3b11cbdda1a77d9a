package io.mobula.sim;

import io.mobula.core.directory.ActorSpec;
import io.mobula.core.directory.GroupSpec;
import io.mobula.core.id.ActorId;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.GroupId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Amounts;
import io.mobula.core.message.Demand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Generates random actors and placement groups, and lists those that simulated users can use. */
final class SimActors {
    /** The default lane, and one for two calls at once. */
    static final List<ActorSpec.Lane> LANES = List.of(new ActorSpec.Lane("", 1), new ActorSpec.Lane("reads", 2));

    private static final String RESTORABLE = "sim.Restorable";
    /** One actor in this many is saved periodically. Other restorable actors are saved before each answer. */
    private static final int SELDOM_SAVED = 8;

    private final SplittableRandom random;
    private final List<ActorSpec> actors = new ArrayList<>();
    private final List<GroupSpec> groups = new ArrayList<>();
    private long ids;

    SimActors(SplittableRandom random) {
        this.random = random;
    }

    ActorSpec actor(ProcessId owner) {
        Optional<BundleId> bundle = Optional.empty();
        if (!groups.isEmpty() && random.nextInt(4) == 0)
            bundle = Optional.of(
                    new BundleId(groups.get(random.nextInt(groups.size())).id(), 0));
        long id = ++ids;
        long snapshotNanos = id % SELDOM_SAVED == 0 ? 20_000_000 : 0;
        var policy = new ActorSpec.Policy(
                random.nextInt(-1, 4), random.nextInt(3), Integer.MAX_VALUE, random.nextInt(8) == 0, snapshotNanos);
        var spec = new ActorSpec(
                new ActorId(id, id),
                owner,
                owner,
                Optional.empty(),
                "default",
                policy.detached() ? "actor-" + id : "",
                id % 2 == 0 ? RESTORABLE : "sim.Actor",
                random.nextBoolean() ? Demand.NONE : withGpu(cpus(random.nextInt(12) == 0 ? 3 : 1), id),
                bundle,
                LANES,
                policy);
        return spec;
    }

    static boolean isRestorable(ActorSpec actor) {
        return actor.type().equals(RESTORABLE);
    }

    /** Whether its answers wait for snapshots. */
    boolean isSavedFirst(ActorId id) {
        return actors.stream()
                .anyMatch(actor -> actor.id().equals(id)
                        && isRestorable(actor)
                        && actor.policy().snapshotNanos() == 0);
    }

    /** Makes the actor available for calls. */
    void called(ActorSpec actor) {
        actors.add(actor);
    }

    GroupSpec group(ProcessId owner) {
        GroupSpec.Strategy[] strategies = GroupSpec.Strategy.values();
        var bundles = new ArrayList<Demand>();
        for (int n = random.nextInt(1, 3); n > 0; n--) bundles.add(withGpu(cpus(1), ids));
        long id = ++ids;
        var spec = new GroupSpec(
                new GroupId(id, id), owner, owner, "", strategies[random.nextInt(strategies.length)], bundles);
        return spec;
    }

    /** Makes a group available after the directory has accepted it. */
    void reserved(GroupSpec group) {
        groups.add(group);
    }

    /** Adds 0.6 GPUs for every third id. Two fit on a node, as do two CPUs. */
    private static Demand withGpu(Demand demand, long id) {
        if (id % 3 != 0) return demand;
        return Amounts.sum(demand, new Demand(List.of(new Demand.Amount("gpu", Demand.UNIT * 6 / 10))));
    }

    private static Demand cpus(int count) {
        return new Demand(List.of(new Demand.Amount("cpu", (long) count * Demand.UNIT)));
    }

    Optional<ActorSpec> any() {
        return actors.isEmpty() ? Optional.empty() : Optional.of(actors.get(random.nextInt(actors.size())));
    }

    Optional<ActorSpec> anyRestorable() {
        List<ActorSpec> some = actors.stream().filter(SimActors::isRestorable).toList();
        return some.isEmpty() ? Optional.empty() : Optional.of(some.get(random.nextInt(some.size())));
    }

    Optional<GroupSpec> anyGroup() {
        return groups.isEmpty() ? Optional.empty() : Optional.of(groups.get(random.nextInt(groups.size())));
    }

    List<ActorSpec> all() {
        return actors;
    }

    List<GroupSpec> allGroups() {
        return groups;
    }
}
