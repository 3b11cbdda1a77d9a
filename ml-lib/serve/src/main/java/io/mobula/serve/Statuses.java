package io.mobula.serve;

import io.mobula.serve.ServeStatus.DeploymentStatus;
import io.mobula.serve.ServeStatus.ReplicaStatus;
import io.mobula.serve.ServeStatus.State;
import io.mobula.serve.ServeStatus.Traffic;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.ReplicaState;
import io.mobula.serve.http.RouteKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the controller's state to the {@link ServeStatus} that users see. */
record Statuses(Versions versions, Map<String, Replica.Report> reports) {
    ServeStatus of(FleetState fleet) {
        return new ServeStatus(
                fleet.deployments().values().stream().map(this::of).toList());
    }

    private DeploymentStatus of(DeploymentState deployment) {
        Optional<Facts> facts = versions.facts(deployment.wanted().version());
        var replicas = new ArrayList<ReplicaStatus>();
        Traffic traffic = Traffic.NONE;
        for (ReplicaState replica : deployment.replicas()) {
            Optional<Replica.Report> report = Optional.ofNullable(reports.get(replica.id()));
            Traffic own = report.map(Replica.Report::traffic).orElse(Traffic.NONE);
            traffic = traffic.plus(own);
            replicas.add(new ReplicaStatus(
                    replica.id(),
                    versions.ordinal(replica.version()),
                    shownPhase(replica).name(),
                    report.map(Replica.Report::node).orElse(""),
                    report.map(Replica.Report::ongoing).orElse(0),
                    own));
        }
        return new DeploymentStatus(
                deployment.name(),
                facts.map(Facts::type).orElse(""),
                state(deployment),
                deployment.servedVersion().isPresent()
                        ? versions.ordinal(deployment.servedVersion().getAsLong())
                        : 0,
                versions.ordinal(deployment.wanted().version()),
                deployment.targetReplicas(),
                facts.map(Statuses::routes).orElse(List.of()),
                traffic,
                replicas);
    }

    /** A replica from a snapshot may have died since. It counts as starting until it has answered this controller. */
    private ReplicaState.Phase shownPhase(ReplicaState replica) {
        if (!replica.takesRequests()) return replica.phase();
        return reports.containsKey(replica.id()) ? ReplicaState.Phase.READY : ReplicaState.Phase.STARTING;
    }

    private State state(DeploymentState deployment) {
        if (deployment.removing()) return State.REMOVING;
        if (deployment.updating()) return State.UPDATING;
        long ready = deployment.replicas().stream()
                .filter(replica -> shownPhase(replica) == ReplicaState.Phase.READY)
                .count();
        long added = versions.facts(deployment.wanted().version())
                .map(facts ->
                        deployment.scalingUp(facts.limits().deployTimeout().toNanos(), System.nanoTime()))
                .orElse(0L);
        return ready + added < deployment.wanted().replicas() ? State.DEGRADED : State.RUNNING;
    }

    private static String remark(Facts.Path route) {
        RouteKey.Kind kind = route.key().kind();
        if (kind.isOfServer()) return kind == RouteKey.Kind.OPENAI ? " (OpenAI)" : " (server)";
        return route.batched() ? " (batched)" : route.streamed() ? " (stream)" : "";
    }

    private static List<String> routes(Facts facts) {
        var routes = new ArrayList<String>();
        for (Facts.Path route : facts.httpRoutes()) routes.add(route.key().methodAndPath() + remark(route));
        if (facts.model().isPresent()) routes.add("/v2/models/" + facts.name());
        return routes;
    }
}
