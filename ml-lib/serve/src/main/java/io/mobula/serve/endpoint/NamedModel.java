package io.mobula.serve.endpoint;

import io.mobula.serve.infer.ModelSignature;
import java.util.List;
import java.util.Optional;

/**
 * The model that a request of the Open Inference Protocol names.
 *
 * @param version empty if the request names none
 * @param signature that of the named version, or else of the one that serves
 */
record NamedModel(ServedDeployment deployment, Optional<String> version, ModelSignature signature) {
    static Optional<NamedModel> find(Catalog catalog, String name, Optional<String> version) {
        return catalog.deployment(name)
                .flatMap(deployment -> deployment
                        .versions()
                        .find(version)
                        .map(signature -> new NamedModel(deployment, version, signature)));
    }

    String name() {
        return deployment.name();
    }

    boolean isReady() {
        return deployment.isReady(version);
    }

    /** The versions for the metadata: the named one, or all. */
    List<String> versions() {
        return version.map(List::of).orElseGet(deployment.versions()::names);
    }
}
