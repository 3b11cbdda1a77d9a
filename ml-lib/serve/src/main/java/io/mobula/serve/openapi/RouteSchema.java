package io.mobula.serve.openapi;

import io.mobula.serve.http.RouteKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The input and the result of one route, in JSON Schema.
 *
 * @param parameters the schemas of the parameters of the path and of the query, by their names
 * @param required the parameters of the query that a request must have
 * @param body the schemas of the request's body by their media types; empty if the route reads no body
 * @param result the same for the result, or for one element of a stream; empty if the route chooses its answer
 */
public record RouteSchema(
        Optional<String> description,
        Map<String, Object> parameters,
        List<String> required,
        Map<String, Object> body,
        Map<String, Object> result) {
    /** A deployed object that knows its routes better than their Java types do, such as a Python worker. */
    public interface Source {
        Optional<RouteSchema> schemaOf(RouteKey route);
    }
}
