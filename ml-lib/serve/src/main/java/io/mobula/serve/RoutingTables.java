package io.mobula.serve;

import io.mobula.serve.core.DeploymentState;
import io.mobula.serve.core.FleetState;
import io.mobula.serve.core.ReplicaState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Makes the table from which routers choose replicas.
 *
 * @param replicas the replicas that have an actor, by their ids
 */
record RoutingTables(Versions versions, Map<String, ReplicaMonitor> replicas) {
    Table of(long number, FleetState fleet) {
        var entries = new ArrayList<Table.Entry>();
        for (DeploymentState deployment : fleet.deployments().values()) {
            Optional<Facts> facts = versions.servedFacts(deployment);
            if (facts.isEmpty() || deployment.removing()) continue;
            Optional<Table.Candidate> candidate = deployment
                    .split()
                    .map(split -> new Table.Candidate(
                            split.kind(), deployment.candidatePercent(), withHandles(deployment.candidates())));
            entries.add(new Table.Entry(facts.get(), withHandles(deployment.serving()), candidate));
        }
        return new Table(number, entries);
    }

    private List<Table.Ready> withHandles(List<ReplicaState> ready) {
        return ready.stream()
                .filter(replica -> replicas.containsKey(replica.id())
                        && !replicas.get(replica.id()).isStalled())
                .map(replica -> new Table.Ready(
                        replica.id(),
                        Objects.requireNonNull(replicas.get(replica.id())).handle(),
                        versions.facts(replica.version()).flatMap(Facts::model)))
                .toList();
    }
}
