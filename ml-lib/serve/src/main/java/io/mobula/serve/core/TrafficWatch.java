package io.mobula.serve.core;

import io.mobula.serve.core.DeploymentState.Plan;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides from the measured traffic when a deployment is scaled or rolled back. The decisions are events for {@link Fleet}.
 *
 * <p>Measurements are not part of the {@link FleetState}, because that is stored at each change. A restarted controller measures again, and until then removes no replica.
 *
 * <p>Thread safety: none.
 */
public final class TrafficWatch {
    /** By version. */
    private final Map<Long, Autoscaler> autoscalers = new HashMap<>();

    /** By version. */
    private final Map<Long, ErrorRate> errorRates = new HashMap<>();

    /** For each version, the last metric of each of its replicas, divided by the target. */
    private final Map<Long, Map<String, Double>> metrics = new HashMap<>();

    /** Takes the number of replicas that the metric of one replica needs. */
    public void measured(ReplicaState replica, double neededReplicas) {
        metrics.computeIfAbsent(replica.version(), _ -> new HashMap<>()).put(replica.id(), neededReplicas);
    }

    /** Adds the present metrics to the window. The owner should call this a few times a second, at even intervals. */
    public void sampleMetrics(DeploymentState deployment, long nowNanos) {
        Map<String, Double> ofServed = metrics.get(deployment.servedVersion().orElse(-1));
        if (ofServed == null) return;
        ofServed.keySet()
                .retainAll(deployment.ready().stream().map(ReplicaState::id).toList());
        // A shadow's load is a copy.
        boolean hasShadow = deployment
                .split()
                .filter(split -> split.kind() == Split.Kind.SHADOW)
                .isPresent();
        double sum = 0;
        for (ReplicaState replica : hasShadow ? deployment.serving() : deployment.ready())
            sum += metrics.getOrDefault(replica.version(), Map.of()).getOrDefault(replica.id(), 0.0);
        Optional<Autoscaler> autoscaler = autoscaler(deployment, nowNanos);
        if (autoscaler.isPresent()) autoscaler.get().addMetric(sum, nowNanos);
    }

    /** Takes the report of a router. */
    public void loaded(DeploymentState deployment, Load load, long nowNanos) {
        autoscaler(deployment, nowNanos).ifPresent(autoscaler -> autoscaler.add(load, nowNanos));
    }

    /** Counts requests that a replica of this version has run. */
    public void ran(long version, long requests, long errors) {
        errorRates.put(version, errorRate(version).plus(requests, errors));
    }

    /** Drops the measurements of a version that has no replicas, or that is about to serve again. */
    public void forget(long version) {
        autoscalers.remove(version);
        errorRates.remove(version);
        metrics.remove(version);
    }

    /** Returns what should happen to the deployment now. The owner should call this a few times a second. */
    public Optional<FleetEvent> decide(DeploymentState deployment, long nowNanos) {
        if (deployment.removing()) return Optional.empty();
        return rollback(deployment).or(() -> scaling(deployment, nowNanos));
    }

    private Optional<FleetEvent> rollback(DeploymentState deployment) {
        Plan plan = deployment.wanted();
        Optional<Plan> earlier = deployment.rollbackTarget();
        if (!deployment.watched() || earlier.isEmpty()) return Optional.empty();
        ErrorRate own = errorRate(plan.version());
        ErrorRate before = errorRate(earlier.get().version());
        return plan.errorLimit()
                .filter(limit -> own.exceeds(before.share() + limit.share()))
                .map(_ -> new FleetEvent.RollbackAsked(
                        deployment.name(),
                        plan.version(),
                        own + " requests failed, against " + before + " of the earlier version"));
    }

    /** A rolling update is not scaled: it would fail if the additional replicas found no room. */
    private Optional<FleetEvent> scaling(DeploymentState deployment, long nowNanos) {
        return autoscaler(deployment, nowNanos)
                .flatMap(autoscaler -> autoscaler.decide(
                        deployment.served().orElseThrow().replicas(),
                        deployment.serving().size(),
                        nowNanos))
                .filter(_ -> !deployment.updating() || deployment.split().isPresent())
                .map(decision -> new FleetEvent.ScaleAsked(deployment.name(), decision.replicas(), decision.reason()));
    }

    private Optional<Autoscaler> autoscaler(DeploymentState deployment, long nowNanos) {
        return deployment
                .served()
                .flatMap(plan -> plan.scaling()
                        .map(rule -> autoscalers.computeIfAbsent(
                                plan.version(), _ -> new Autoscaler(rule, plan.replicas(), nowNanos))));
    }

    private ErrorRate errorRate(long version) {
        return errorRates.getOrDefault(version, ErrorRate.NONE);
    }
}
