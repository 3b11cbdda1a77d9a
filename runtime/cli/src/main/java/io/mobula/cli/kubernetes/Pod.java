package io.mobula.cli.kubernetes;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A pod, as the API server describes it. */
record Pod(JsonNode json) {
    static List<Pod> list(KubernetesApi api, String selector) throws IOException {
        return api.list("pods", selector).map(Pod::new).toList();
    }

    String name() {
        return json.at("/metadata/name").asString();
    }

    /** Differs from that of a later pod with the same name. */
    String uid() {
        return json.at("/metadata/uid").asString();
    }

    Optional<String> label(String key) {
        return json.at("/metadata/labels").path(key).stringValueOpt();
    }

    Optional<String> address() {
        return json.at("/status/podIP").stringValueOpt();
    }

    /** Empty if the pod is not ready. */
    Optional<Instant> readySince() {
        return json.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asString().equals("Ready")
                        && condition.path("status").asString().equals("True"))
                .map(ready -> Instant.parse(ready.path("lastTransitionTime").asString()))
                .findFirst();
    }

    boolean hasEnded() {
        return List.of("Succeeded", "Failed").contains(json.at("/status/phase").asString(""));
    }

    boolean isBeingDeleted() {
        return json.path("metadata").has("deletionTimestamp");
    }
}
