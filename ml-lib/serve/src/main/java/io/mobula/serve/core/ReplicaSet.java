package io.mobula.serve.core;

import io.mobula.serve.core.DeploymentState.Plan;
import io.mobula.serve.core.FleetEffect.DrainReplica;
import io.mobula.serve.core.FleetEffect.KillReplica;
import io.mobula.serve.core.FleetEffect.StartReplica;
import io.mobula.serve.core.ReplicaState.Phase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The replicas of one deployment while a {@link Rollout} changes them. Each change adds its order to the effects. */
final class ReplicaSet {
    /** How long a draining replica may run after a client has last waited for it: to end cancelled requests, and to close. */
    private static final long DRAIN_NANOS = 30_000_000_000L;

    /** An update starts the new replicas in steps of the total divided by this number. */
    private static final int SURGE_DIVISOR = 4;

    /**
     * Replicas that share the same requests, and should all run one version.
     *
     * @param replicas the number that should be ready
     * @param floor the number that must take requests while other versions are replaced
     * @param members selects the replicas of the pool, which may have other versions
     */
    record Pool(long version, int replicas, int floor, Predicate<ReplicaState> members) {
        static Pool of(Plan plan, int floor, Predicate<ReplicaState> members) {
            return new Pool(plan.version(), plan.replicas(), floor, members);
        }
    }

    private final String deployment;
    private final long nowNanos;
    private final List<FleetEffect> effects;
    private final List<ReplicaState> replicas;
    private long nextReplica;

    ReplicaSet(
            String deployment, List<ReplicaState> before, long nextReplica, long nowNanos, List<FleetEffect> effects) {
        this.deployment = deployment;
        this.replicas = new ArrayList<>(before);
        this.nextReplica = nextReplica;
        this.nowNanos = nowNanos;
        this.effects = effects;
    }

    long nextReplica() {
        return nextReplica;
    }

    List<ReplicaState> all() {
        return List.copyOf(replicas);
    }

    Optional<ReplicaState> find(String id) {
        return replicas.stream().filter(r -> r.id().equals(id)).findFirst();
    }

    int count(long version, Phase phase) {
        return count(r -> r.is(phase) && r.version() == version);
    }

    int count(Predicate<ReplicaState> which) {
        return (int) replicas.stream().filter(which).count();
    }

    /** Starts the replicas that the pool lacks: all at once, or in steps if they replace others. */
    void startMissing(Pool pool) {
        int ready = count(pool.version, Phase.READY);
        int starting = count(pool.version, Phase.STARTING);
        boolean replaces = count(pool.members.and(r -> r.is(Phase.READY))) > ready;
        int atOnce = replaces ? Math.ceilDiv(pool.replicas, SURGE_DIVISOR) : pool.replicas;
        int missing = Math.min(pool.replicas - ready - starting, atOnce - starting);
        for (int i = 0; i < missing; i++) {
            String id = deployment + "#" + nextReplica++;
            replicas.add(new ReplicaState(id, pool.version, Phase.STARTING, nowNanos));
            effects.add(new StartReplica(id, deployment, pool.version));
        }
    }

    /** Ends the replicas that the pool no longer needs. */
    void endUnneeded(Pool pool) {
        boolean full = count(pool.version, Phase.READY) >= pool.replicas;
        for (ReplicaState replica : all()) {
            if (replica.is(Phase.DRAINING) || !pool.members.test(replica)) continue;
            boolean stays = replica.version() == pool.version && !replica.is(Phase.LEAVING);
            boolean ends = stays
                    ? isSurplus(replica, pool)
                    : full
                            || replica.is(Phase.STARTING)
                            || count(pool.members.and(ReplicaState::takesRequests))
                                    > Math.max(pool.replicas, pool.floor);
            if (ends) end(replica);
        }
    }

    /** Whether the version has more replicas than it needs: it was scaled down, or a replacement was started for a process that then did not end. */
    private boolean isSurplus(ReplicaState replica, Pool pool) {
        int needed = replica.is(Phase.STARTING) ? pool.replicas - count(pool.version, Phase.READY) : pool.replicas;
        return count(pool.version, replica.phase()) > needed;
    }

    void endAll(Predicate<ReplicaState> which) {
        all().stream().filter(which).forEach(this::end);
    }

    private void end(ReplicaState replica) {
        switch (replica.phase()) {
            case STARTING -> kill(replica);
            case READY, LEAVING -> {
                move(replica.id(), replica.phase(), Phase.DRAINING);
                effects.add(new DrainReplica(replica.id()));
            }
            case DRAINING -> {}
        }
    }

    /** Ends a replica if another one has been starting for this long. Then that time begins again, so replicas make room one by one. */
    void makeRoom(String id, long patienceNanos) {
        Optional<ReplicaState> leaving = find(id).filter(r -> r.is(Phase.LEAVING));
        if (leaving.isEmpty() || count(r -> r.is(Phase.STARTING) && nowNanos - r.sinceNanos() >= patienceNanos) == 0)
            return;
        end(leaving.get());
        replicas.replaceAll(r -> r.is(Phase.STARTING) ? r.since(nowNanos) : r);
    }

    void killIfDraining(String id) {
        find(id).filter(r -> r.is(Phase.DRAINING)).ifPresent(this::kill);
    }

    void extendDrain(String id) {
        replicas.replaceAll(r -> r.id().equals(id) && r.is(Phase.DRAINING) ? r.since(nowNanos) : r);
    }

    void killThoseThatDrainTooLong() {
        for (ReplicaState replica : all())
            if (replica.is(Phase.DRAINING) && nowNanos - replica.sinceNanos() > DRAIN_NANOS) kill(replica);
    }

    private void kill(ReplicaState replica) {
        remove(replica);
        effects.add(new KillReplica(replica.id()));
    }

    void remove(ReplicaState replica) {
        replicas.remove(replica);
    }

    /** Changes the phase of a replica, if it is in the expected one. */
    void move(String id, Phase from, Phase to) {
        replicas.replaceAll(r -> r.id().equals(id) && r.is(from) ? r.in(to, nowNanos) : r);
    }
}
