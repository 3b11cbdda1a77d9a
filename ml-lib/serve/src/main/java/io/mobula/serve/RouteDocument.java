package io.mobula.serve;

import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.openapi.JavaRoute;
import io.mobula.serve.openapi.OpenApiDocument;
import io.mobula.serve.openapi.RouteSchema;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.JsonInput;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Answers a listener's question for the OpenAPI document of a replica's routes. */
record RouteDocument(String deployment, List<RouteSpec> specs, Object user, ClassLoader loader) implements JsonRoute {
    /** @param access the JSON of an {@link OpenApiDocument.Access} */
    @Override
    public Answer one(int headerBytes, byte[] access) {
        return Failures.answered(OpenApiDocument.KEY, () -> {
            var given = (OpenApiDocument.Access) new JsonInput(OpenApiDocument.Access.class).read(access);
            return Answer.json(
                    200,
                    Json.write(describe(new OpenApiDocument(deployment, given)).json()));
        });
    }

    private OpenApiDocument describe(OpenApiDocument document) throws ClassNotFoundException {
        var routes = new ArrayList<JavaRoute>();
        for (RouteSpec spec : specs) {
            RouteKey key = RouteKey.parse(spec.path());
            Optional<Method> method = method(spec.body());
            Optional<Type> returned = method.map(Method::getGenericReturnType);
            switch (spec) {
                case RouteSpec.Single route ->
                    routes.add(new JavaRoute(key, false, route.input(), returned.orElse(Object.class)));
                case RouteSpec.Batched route -> routes.add(new JavaRoute(key, false, route.input(), element(returned)));
                case RouteSpec.Streamed route -> {
                    Optional<Type> emitter = method.flatMap(
                            code -> Stream.of(code.getGenericParameterTypes()).reduce((_, later) -> later));
                    routes.add(new JavaRoute(key, true, route.input(), element(emitter)));
                }
                case RouteSpec.Inference _, RouteSpec.BatchedInference _ -> document.withInference();
            }
        }
        return document.withRoutes(routes, user instanceof RouteSchema.Source source ? source : _ -> Optional.empty());
    }

    /** The method that declares the types of a route; empty for a constructor. That of a lambda has no type arguments. */
    private Optional<Method> method(Blueprint body) throws ClassNotFoundException {
        for (Object captured : body.captured())
            if (captured instanceof NamedMethod named) return Optional.of(named.method());
        Class<?> owner = Class.forName(body.owner().replace('/', '.'), false, loader);
        return Stream.concat(Stream.of(owner.getDeclaredMethods()), Stream.of(owner.getMethods()))
                .filter(method -> method.getName().equals(body.name())
                        && MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                                .descriptorString()
                                .equals(body.descriptor()))
                .findFirst();
    }

    /** The argument of a {@code List} or an {@code Emitter}. */
    private static Type element(Optional<Type> type) {
        return type.orElse(Object.class) instanceof ParameterizedType generic
                ? generic.getActualTypeArguments()[0]
                : Object.class;
    }
}
