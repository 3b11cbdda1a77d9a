package io.mobula.serve;

import io.mobula.api.ActorHandle;
import io.mobula.serve.core.Split;
import io.mobula.serve.infer.ModelSignature;
import io.mobula.serve.routing.ModelVersions;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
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

        ModelVersions versions() {
            var versions = new ModelVersions(new LinkedHashMap<>(), new HashMap<>());
            if (facts.model().isEmpty()) return versions;
            versions.add(facts.model().get(), List.of());
            Stream.concat(
                            ready.stream(),
                            candidate(Split.Kind.CANARY).stream().flatMap(canary -> canary.ready.stream()))
                    .forEach(replica -> replica.model.ifPresent(model -> versions.add(model, List.of(replica.id))));
            return versions;
        }

        Optional<Candidate> candidate(Split.Kind kind) {
            return candidate.filter(there -> there.kind == kind);
        }
    }

    /** A new version that runs beside the one that serves, and the share of the requests that it gets. */
    record Candidate(Split.Kind kind, int percent, List<Ready> ready) {}

    /**
     * A replica that takes requests.
     *
     * @param model the signature of its version's model; empty if that has none
     */
    record Ready(String id, ActorHandle<Replica> handle, Optional<ModelSignature> model) {}

    Table {
        deployments = List.copyOf(deployments);
    }

    /** The longest time that an HTTP request may wait for its answer. */
    Duration longestTimeout() {
        return deployments.stream()
                .map(entry -> entry.facts.limits().timeout())
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }
}
