package io.mobula.serve;

import io.mobula.api.ActorFactory;
import io.mobula.api.resource.Resources;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The parts of a deployment and of a request, for tests that need no listener. */
final class Samples {
    private Samples() {}

    static Blueprints blueprints(String deployment, ActorFactory<?> factory, RouteSpec... routes) {
        return new Blueprints(
                deployment,
                Blueprint.of(factory),
                List.of(routes),
                Resources.none(),
                1,
                SentFiles.NONE,
                Map.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    static RouteKey jsonRoute(String path) {
        return new RouteKey(RouteKey.Kind.JSON, "POST", path);
    }

    static RouteRequest posted(String body) {
        return new RouteRequest("POST", "/", "", List.of(), List.of(), body.getBytes(StandardCharsets.UTF_8));
    }
}
