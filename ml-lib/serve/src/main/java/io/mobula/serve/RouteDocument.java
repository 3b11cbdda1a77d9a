package io.mobula.serve;

import io.mobula.serve.http.Answer;
import io.mobula.serve.openapi.JavaRoute;
import io.mobula.serve.openapi.OpenApiDocument;
import io.mobula.serve.openapi.RouteSchema;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.Json;
import io.mobula.serve.replica.JsonInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
        for (RouteSpec spec : specs) RouteTypes.of(spec, loader).ifPresentOrElse(routes::add, document::withInference);
        return document.withRoutes(routes, user instanceof RouteSchema.Source source ? source : _ -> Optional.empty());
    }
}
