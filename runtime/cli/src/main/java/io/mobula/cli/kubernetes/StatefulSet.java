package io.mobula.cli.kubernetes;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * The pods that should exist for the control nodes, or for the worker nodes.
 *
 * @param revision that of the pods' latest template; empty while Kubernetes has not seen the latest change
 * @param settleTime how long a pod must have been ready before another one may stop
 */
record StatefulSet(String name, int replicas, Optional<String> revision, Duration settleTime) {
    /** Sorted by name, which puts the control nodes first. */
    static List<StatefulSet> list(KubernetesApi api, String selector) throws IOException {
        return api.list(api.inGroup("apps", "statefulsets"), selector)
                .map(StatefulSet::of)
                .sorted(Comparator.comparing(StatefulSet::name))
                .toList();
    }

    private static StatefulSet of(JsonNode json) {
        boolean isSeen = json.at("/status/observedGeneration").equals(json.at("/metadata/generation"));
        return new StatefulSet(
                json.at("/metadata/name").asString(),
                json.at("/spec/replicas").asInt(),
                json.at("/status/updateRevision").stringValueOpt().filter(_ -> isSeen),
                Duration.ofSeconds(json.at("/spec/minReadySeconds").asInt(0)));
    }

    List<String> podNames() {
        return IntStream.range(0, replicas)
                .mapToObj(number -> name + "-" + number)
                .toList();
    }

    boolean mustReplace(Pod pod) {
        return !pod.label("controller-revision-hash").equals(revision);
    }
}
