package io.mobula.serve.endpoint;

import io.mobula.serve.grpc.ModelMessages;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Everything that a listener serves at one moment.
 *
 * @param version the version of the routing table; 0 before the first one has come
 *
 */
public record Catalog(long version, Map<String, ServedDeployment> deployments, RouteTable routes) {
    /** @param send sends a request to a replica */
    public record Target(ServedDeployment deployment, RouteKey key, BiConsumer<Request, Exchange> send) {}

    Optional<ServedDeployment> deployment(String name) {
        return Optional.ofNullable(deployments.get(name));
    }

    /** Lists each version of each model. */
    List<ModelMessages.Listed> models(boolean onlyReady) {
        var models = new ArrayList<ModelMessages.Listed>();
        deployments.forEach((name, deployment) -> {
            for (String version : deployment.versions().names()) {
                boolean ready = deployment.isReady(Optional.of(version));
                if (ready || !onlyReady) models.add(new ModelMessages.Listed(name, version, ready));
            }
        });
        return models;
    }

    /** Whether the table has come and all deployments take requests. */
    boolean isReady() {
        return version > 0 && deployments.values().stream().allMatch(ServedDeployment::isReady);
    }
}
