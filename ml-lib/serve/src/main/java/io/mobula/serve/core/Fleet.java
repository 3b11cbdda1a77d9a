package io.mobula.serve.core;

import io.mobula.api.spi.rule.Step;
import io.mobula.serve.core.FleetEffect.Forget;
import io.mobula.serve.core.FleetEffect.Publish;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongUnaryOperator;

/**
 * Decides which replicas of all deployments start and end. It replaces lost replicas, and replaces the old version with the new one during an update.
 *
 * <p>An update starts a quarter of the new replicas at a time, and drains an old replica for each new one that is ready. It fails if the user's factory throws before any new replica was ready, or if the time for the deploy ends. Then the earlier
 * version serves again.
 *
 * <p>A replica that is worn, or whose process is about to end, takes requests until its replacement is ready.
 *
 * <p>A version with a {@link Split} gets replicas of its own beside those that serve. Its promotion continues as an update, and so does the rollback of a version that already serves.
 */
public final class Fleet {
    private Fleet() {}

    /**
     * Returns the new state and the orders that follow from an event. A pure function: the same arguments give the same result.
     *
     * @param areEqual tells whether two versions have the same code, model and options
     */
    public static Step<FleetState, FleetEffect> next(
            FleetState state, FleetEvent event, BiPredicate<Long, Long> areEqual, long nowNanos) {
        var effects = new ArrayList<FleetEffect>();
        var deployments = new TreeMap<>(state.deployments());
        long nextReplica = state.nextReplica();
        for (String name : concerned(state, event)) {
            DeploymentState before = deployments.get(name);
            if (before == null && event instanceof FleetEvent.DeployAsked first) before = Rollout.beforeFirst(first);
            if (before == null) continue;
            var work = new Rollout(before, areEqual, nextReplica, nowNanos, effects);
            work.apply(event);
            Optional<DeploymentState> after = work.reconciled();
            nextReplica = work.nextReplica();
            if (after.isPresent()) deployments.put(name, after.get());
            else if (deployments.remove(name) != null) effects.add(new Forget(name));
        }
        var next = new FleetState(deployments, nextReplica);
        if (!ready(state).equals(ready(next)))
            effects.addFirst(new Publish()); // first, so that routers know it before a replica drains
        return new Step<>(next, effects);
    }

    /**
     * Restores the state from a snapshot, with times of this process's clock. All time limits start again.
     *
     * @param deployNanos gives the time for the deploy of a version
     */
    public static FleetState restored(
            List<DeploymentState> deployments, long nextReplica, LongUnaryOperator deployNanos, long nowNanos) {
        var byName = new TreeMap<String, DeploymentState>();
        for (DeploymentState d : deployments) {
            List<ReplicaState> replicas =
                    d.replicas().stream().map(r -> r.since(nowNanos)).toList();
            long watchNanos =
                    d.wanted().errorLimit().map(ErrorLimit::watchNanos).orElse(0L);
            long deadline = nowNanos
                    + (d.updating() ? deployNanos.applyAsLong(d.wanted().version()) : watchNanos);
            byName.put(
                    d.name(),
                    new DeploymentState(
                            d.name(),
                            d.wanted(),
                            d.served(),
                            deadline,
                            d.removing(),
                            Backoff.NONE,
                            replicas,
                            d.split(),
                            d.previous(),
                            d.watched()));
        }
        return new FleetState(byName, nextReplica);
    }

    private static List<String> concerned(FleetState state, FleetEvent event) {
        return switch (event) {
            case FleetEvent.DeployAsked deploy -> List.of(deploy.deployment());
            case FleetEvent.PromotionAsked promotion -> List.of(promotion.deployment());
            case FleetEvent.RollbackAsked rollback -> List.of(rollback.deployment());
            case FleetEvent.ScaleAsked scale -> List.of(scale.deployment());
            case FleetEvent.PreviousDropped dropped -> List.of(dropped.deployment());
            case FleetEvent.RemoveAsked remove -> List.of(remove.deployment());
            case FleetEvent.ReplicaStarted started -> holding(state, started.replica());
            case FleetEvent.ReplicaEnded ended -> holding(state, ended.replica());
            case FleetEvent.ProcessEnding ending -> holding(state, ending.replica());
            case FleetEvent.ReplicaWorn worn -> holding(state, worn.replica());
            case FleetEvent.ProcessStaying staying -> holding(state, staying.replica());
            case FleetEvent.ReplicaAwaited awaited -> holding(state, awaited.replica());
            case FleetEvent.ReplicaDrained drained -> holding(state, drained.replica());
            case FleetEvent.Ticked() -> List.copyOf(state.deployments().keySet());
        };
    }

    private static List<String> holding(FleetState state, String replica) {
        return state.holding(replica).map(DeploymentState::name).stream().toList();
    }

    /** The part of the state that routers need, for comparison. */
    private static List<String> ready(FleetState state) {
        var ready = new ArrayList<String>();
        for (DeploymentState deployment : state.deployments().values()) {
            ready.add(deployment.name() + " " + deployment.served().map(DeploymentState.Plan::version));
            ready.add(deployment.split().map(Split::kind) + " " + deployment.candidatePercent());
            for (ReplicaState replica : deployment.ready()) ready.add(replica.id());
        }
        return ready;
    }
}
