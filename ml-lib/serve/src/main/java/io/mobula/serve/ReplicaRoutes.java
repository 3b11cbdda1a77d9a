package io.mobula.serve;

import io.mobula.api.spi.Body;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.openapi.OpenApiDocument;
import io.mobula.serve.replica.JsonStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a replica for the key under which a request was sent. See {@link RouteKey#answers}.
 *
 * <p>Thread safety: any thread.
 */
final class ReplicaRoutes {
    private record Code(RouteSpec spec, Body body) {}

    private final Object user;
    private final Map<RouteKey, Code> own = new LinkedHashMap<>();
    private final Map<String, JsonRoute> routes = new ConcurrentHashMap<>();
    private final Map<String, JsonStream> streams = new ConcurrentHashMap<>();

    ReplicaRoutes(Blueprints blueprints, Object user, ClassLoader loader) throws Exception {
        this.user = user;
        for (RouteSpec spec : blueprints.routes()) {
            var code = new Code(spec, spec.body().body(loader));
            own.put(RouteKey.parse(spec.path()), code);
            if (spec instanceof RouteSpec.Streamed) streams.put(spec.path(), stream(spec.path(), code));
            else routes.put(spec.path(), route(spec.path(), code));
        }
        routes.put(OpenApiDocument.KEY, new RouteDocument(blueprints.deployment(), blueprints.routes(), user, loader));
    }

    @Nullable
    JsonRoute route(String key) {
        return routes.computeIfAbsent(
                key,
                _ -> find(key, spec -> !(spec instanceof RouteSpec.Streamed))
                        .map(code -> route(key, code))
                        .orElse(null));
    }

    @Nullable
    JsonStream stream(String key) {
        return streams.computeIfAbsent(
                key,
                _ -> find(key, RouteSpec.Streamed.class::isInstance)
                        .map(code -> stream(key, code))
                        .orElse(null));
    }

    private Optional<Code> find(String key, Predicate<RouteSpec> fits) {
        RouteKey sent = RouteKey.parse(key);
        return own.entrySet().stream()
                .filter(entry -> entry.getKey().answers(sent)
                        && fits.test(entry.getValue().spec()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private JsonRoute route(String key, Code code) {
        RouteSpec spec = switch (code.spec()) {
            case RouteSpec.Single single -> new RouteSpec.Single(key, single.input(), single.body());
            case RouteSpec.Batched batched -> new RouteSpec.Batched(key, batched.input(), batched.body());
            case RouteSpec other -> other;
        };
        return JsonRoute.of(spec, code.body().as(Route.class), user);
    }

    private JsonStream stream(String key, Code code) {
        return JsonStream.of(key, ((RouteSpec.Streamed) code.spec()).input(), code.body(), user);
    }
}
