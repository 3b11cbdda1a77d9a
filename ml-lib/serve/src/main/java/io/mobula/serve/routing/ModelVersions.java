package io.mobula.serve.routing;

import io.mobula.serve.infer.ModelSignature;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The versions of a deployment's model that requests may name: the one that serves, a canary, and both sides of an
 * update. A shadow answers nobody, so it is not among them.
 *
 * @param signatures by version; the version that serves comes first
 * @param replicas the ids of the ready replicas, by version
 */
public record ModelVersions(Map<String, ModelSignature> signatures, Map<String, Set<String>> replicas) {

    public void add(ModelSignature model, List<String> ids) {
        signatures.putIfAbsent(model.version(), model);
        replicas.computeIfAbsent(model.version(), _ -> new HashSet<>()).addAll(ids);
    }

    public List<String> names() {
        return List.copyOf(signatures.keySet());
    }

    /** The signature of this version, or of the one that serves if none is given. */
    public Optional<ModelSignature> find(Optional<String> version) {
        return version.isPresent()
                ? Optional.ofNullable(signatures.get(version.get()))
                : signatures.values().stream().findFirst();
    }

    public boolean hasReplicas(String version) {
        return !replicas.getOrDefault(version, Set.of()).isEmpty();
    }
}
