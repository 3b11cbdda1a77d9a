package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.serve.core.Split;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.routing.ModelVersions;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The routing table: all deployments that serve, with the replicas that take requests. The controller publishes it, and routers follow it.
 *
 * @param version grows with each new table
 */
record Table(long version, List<Entry> deployments) {
    /**
     * A deployment that can get requests.
     *
     * @param facts the description of the version that serves. During an update, some of the replicas already run the next version
     * @param ready the replicas that take requests, without those of the candidate
     */
    record Entry(Facts facts, List<Ready> ready, Optional<Candidate> candidate) {
        Entry {
            ready = List.copyOf(ready);
        }

        /** An entry without a candidate. Also reads snapshots of earlier releases. */
        Entry(Facts facts, List<Ready> ready) {
            this(facts, ready, Optional.empty());
        }

        /** @param models the model of each replica, by its id. An unknown replica outside the canary counts as one of the version that serves */
        ModelVersions versions(Map<String, Optional<ModelSignature>> models) {
            var versions = new ModelVersions(new LinkedHashMap<>(), new HashMap<>());
            Optional<ModelSignature> served = facts.model();
            if (served.isEmpty()) return versions;
            versions.add(served.get(), List.of());
            for (Ready replica : ready)
                models.getOrDefault(replica.id(), served)
                        .ifPresent(model -> versions.add(model, List.of(replica.id())));
            for (Ready replica :
                    candidate(Split.Kind.CANARY).map(Candidate::ready).orElse(List.of()))
                models.getOrDefault(replica.id(), Optional.empty())
                        .ifPresent(model -> versions.add(model, List.of(replica.id())));
            return versions;
        }

        Optional<Candidate> candidate(Split.Kind kind) {
            return candidate.filter(there -> there.kind == kind);
        }
    }

    /** A new version that runs beside the one that serves, and the share of the requests that it gets. */
    record Candidate(Split.Kind kind, int percent, List<Ready> ready) {}

    /** A replica that takes requests. */
    record Ready(String id, ActorHandle<Replica> handle) {}

    Table {
        deployments = List.copyOf(deployments);
    }

    /** The ids of the replicas of all deployments that have a model. */
    List<String> replicasOfModels() {
        return deployments.stream()
                .filter(entry -> entry.facts.model().isPresent())
                .flatMap(entry -> Stream.concat(
                        entry.ready.stream(), entry.candidate.stream().flatMap(beside -> beside.ready.stream())))
                .map(Ready::id)
                .toList();
    }

    /** The longest time that an HTTP request may wait for its answer. */
    Duration longestTimeout() {
        return deployments.stream()
                .map(entry -> entry.facts.limits().timeout())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
