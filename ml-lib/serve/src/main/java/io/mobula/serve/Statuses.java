package io.mobula.serve;

import io.mobula.serve.ServeStatus.DeploymentStatus;
import io.mobula.serve.ServeStatus.ReplicaStatus;
import io.mobula.serve.ServeStatus.State;
import io.mobula.serve.ServeStatus.Traffic;
import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.ReplicaState;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.openai.TokenFigures;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the controller's state to the {@link ServeStatus} that users see. */
record Statuses(Versions versions, Map<String, ReplicaMonitor> monitors) {
    ServeStatus of(FleetState fleet) {
        return new ServeStatus(
                fleet.deployments().values().stream().map(this::of).toList());
    }

    private DeploymentStatus of(DeploymentState deployment) {
        Optional<Facts> facts = versions.facts(deployment.wanted().version());
        var replicas = new ArrayList<ReplicaStatus>();
        Traffic traffic = Traffic.NONE;
        for (ReplicaState replica : deployment.replicas()) {
            Optional<Replica.Report> report = monitor(replica).flatMap(ReplicaMonitor::report);
            Traffic own = report.map(Replica.Report::traffic).orElse(Traffic.NONE);
            traffic = traffic.plus(own);
            replicas.add(new ReplicaStatus(
                    replica.id(),
                    versions.ordinal(replica.version()),
                    shownState(replica),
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
    private String shownState(ReplicaState replica) {
        if (!replica.takesRequests()) return replica.phase().name();
        if (monitor(replica).filter(ReplicaMonitor::isStalled).isPresent()) return "STALLED";
        return monitor(replica).flatMap(ReplicaMonitor::report).isPresent() ? "READY" : "STARTING";
    }

    private Optional<ReplicaMonitor> monitor(ReplicaState replica) {
        return Optional.ofNullable(monitors.get(replica.id()));
    }

    Map<String, TokenFigures> tokenFigures(FleetState fleet) {
        var all = new LinkedHashMap<String, TokenFigures>();
        monitors.forEach((id, monitor) -> monitor.tokens()
                .ifPresent(own -> fleet.holding(id).ifPresent(of -> all.merge(of.name(), own, TokenFigures::plus))));
        return all;
    }

    private State state(DeploymentState deployment) {
        if (deployment.removing()) return State.REMOVING;
        if (deployment.updating()) return State.UPDATING;
        long ready = deployment.replicas().stream()
                .filter(replica -> shownState(replica).equals("READY"))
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
        for (Facts.Path route : facts.routes()) routes.add(route.key().methodAndPath() + remark(route));
        if (facts.batchesInference()) routes.add(facts.inferenceKey().methodAndPath() + " (batched)");
        if (facts.model().isPresent()) routes.add("/v2/models/" + facts.name());
        return routes;
    }
}
