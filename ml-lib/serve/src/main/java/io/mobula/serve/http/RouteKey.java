package io.mobula.serve.http;

import io.mobula.serve.Form;
import io.mobula.serve.Media;
import java.util.Map;

/**
 * Identifies a route of a deployment. Routing tables and calls to replicas have it as one text, because releases with only JSON routes read them, too.
 *
 * @param path the path of its URL
 */
public record RouteKey(Kind kind, String path) {
    /** The part of a request that a replica gets as the input. */
    public enum Kind {
        /** The body of a POST request, which is JSON. */
        JSON("", "POST"),
        /** The media type and the body of a POST request, as a {@link TypedBody}. */
        MEDIA("POST ", "POST"),
        /** The query of a GET request. */
        QUERY("GET ", "GET");

        private final String prefix;
        private final String method;

        Kind(String prefix, String method) {
            this.prefix = prefix;
            this.method = method;
        }

        public String method() {
            return method;
        }
    }

    public static RouteKey post(String path, Class<?> input) {
        return new RouteKey(input == Media.class || input == Form.class ? Kind.MEDIA : Kind.JSON, path);
    }

    /** Failure: {@code IllegalArgumentException} if a query cannot become this input. */
    public static RouteKey get(String path, Class<?> input) {
        boolean isPlain = input.isPrimitive()
                || input.isArray()
                || input.isEnum()
                || input.getName().startsWith("java.");
        if ((isPlain && !Map.class.isAssignableFrom(input)) || post(path, input).kind == Kind.MEDIA)
            throw new IllegalArgumentException("The input of GET " + path + " is " + input.getSimpleName()
                    + ": it must be a record with a component for each parameter of the query, or a Map");
        return new RouteKey(Kind.QUERY, path);
    }

    /** Reads the result of {@link #text}. */
    public static RouteKey parse(String text) {
        Kind kind = text.startsWith(Kind.QUERY.prefix)
                ? Kind.QUERY
                : text.startsWith(Kind.MEDIA.prefix) ? Kind.MEDIA : Kind.JSON;
        return new RouteKey(kind, text.substring(kind.prefix.length()));
    }

    public String text() {
        return kind.prefix + path;
    }

    /** Such as {@code GET /search}. No two routes have the same. */
    public String methodAndPath() {
        return kind.method + " " + path;
    }
}
