package io.mobula.serve.http;

import io.mobula.serve.WebRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An HTTP request as a listener sends it to a replica. The body is not copied, so its bytes must not change afterwards.
 *
 * @param query without its question mark
 * @param pathParameters with their decoded values
 * @param headers with their names in lower case
 */
@SuppressWarnings("ArrayRecordComponent") // bytes are handed over, never compared
public record RouteRequest(
        String method, String rawPath, String query, List<Field> pathParameters, List<Field> headers, byte[] body) {
    private static final String CONTENT_TYPE = "content-type";

    /** A header, or a parameter of the path. */
    public record Field(String name, String value) {}

    /** The request with no other header than its media type. */
    public static RouteRequest of(Request request) {
        List<String> types = request.headers().getAll(CONTENT_TYPE);
        if (types.size() == 1) return of(request, List.of(new Field(CONTENT_TYPE, types.getFirst())));
        return of(request, CONTENT_TYPE::equals);
    }

    /** @param wanted chooses headers by their names in lower case */
    public static RouteRequest of(Request request, Predicate<String> wanted) {
        var headers = new ArrayList<Field>();
        for (Map.Entry<String, String> header : request.headers()) {
            String name = header.getKey().toLowerCase(Locale.ROOT);
            if (wanted.test(name) && !endsAtListener(name)) headers.add(new Field(name, header.getValue()));
        }
        return of(request, headers);
    }

    private static RouteRequest of(Request request, List<Field> headers) {
        var parameters = new ArrayList<Field>();
        request.pathParameters().forEach((name, value) -> parameters.add(new Field(name, value)));
        return new RouteRequest(
                request.sentMethod(), request.rawPath(), request.query(), parameters, headers, request.body());
    }

    /** The listener has already decompressed the body, and has answered {@code Expect}. */
    private static boolean endsAtListener(String name) {
        return Headers.isOfConnection(name) || name.equals("content-encoding") || name.equals("expect");
    }

    public Optional<String> contentType() {
        return headers.stream()
                .filter(header -> header.name.equals(CONTENT_TYPE))
                .map(Field::value)
                .reduce((first, next) -> first + ", " + next);
    }

    public RouteRequest withBody(byte[] other) {
        return new RouteRequest(method, rawPath, query, pathParameters, headers, other);
    }

    /** The request as the user's code gets it. */
    public WebRequest toWebRequest() {
        var parameters = new HashMap<String, String>();
        for (Field parameter : pathParameters) parameters.put(parameter.name, parameter.value);
        var byName = new LinkedHashMap<String, List<String>>();
        for (Field header : headers)
            byName.computeIfAbsent(header.name, _ -> new ArrayList<>()).add(header.value);
        return WebRequest.of(method, query.isEmpty() ? rawPath : rawPath + "?" + query)
                .withPathParameters(parameters)
                .withHeaders(byName)
                .withBody(body);
    }

    /** Leaves out the query and the headers, which may contain a token. */
    @Override
    public String toString() {
        return method + " " + rawPath;
    }
}
