package io.mobula.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.http.Headers;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Forms;
import io.mobula.serve.replica.JsonInput;
import io.mobula.serve.replica.QueryInput;
import io.mobula.serve.replica.WrongMediaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A whole HTTP request. A route with this input gets the method, the path with its parameters, the query, the headers and the body.
 *
 * {@snippet :
 * deployment.route("PUT /notes/{id}", WebRequest.class, (notes, request) ->
 *         notes.save(request.pathParameter("id"), request.header("If-Match"), request.json(Note.class)));
 * }
 *
 * <p>The request lacks the headers that describe the connection, and the deployment's own {@linkplain Deployment#token token}. A compressed body is already decompressed.
 *
 * <p>Immutable. The methods that begin with {@code with} build requests for tests.
 */
public final class WebRequest {
    private final String method;
    private final String target;
    private final Map<String, String> pathParameters;
    private final Map<String, List<String>> headers;
    private final byte[] body;

    private WebRequest(
            String method,
            String target,
            Map<String, String> pathParameters,
            Map<String, List<String>> headers,
            byte[] body) {
        this.method = method;
        this.target = target;
        this.pathParameters = pathParameters;
        this.headers = headers;
        this.body = body;
    }

    /** @param target the path and the query as a client sends them, such as {@code /notes/a%20b?full=true} */
    public static WebRequest of(String method, String target) {
        return new WebRequest(method, target, Map.of(), Map.of(), new byte[0]);
    }

    public WebRequest withPathParameters(Map<String, String> all) {
        return new WebRequest(method, target, Map.copyOf(all), headers, body);
    }

    public WebRequest withHeaders(Map<String, List<String>> all) {
        return new WebRequest(method, target, pathParameters, Headers.copyOf(all), body);
    }

    /** The bytes are not copied, so they must not change afterwards. */
    public WebRequest withBody(byte[] bytes) {
        return new WebRequest(method, target, pathParameters, headers, bytes);
    }

    /** Such as {@code PUT}. Answer {@code HEAD} like {@code GET}: the listener drops the body. */
    public String method() {
        return method;
    }

    /** The path as the client has sent it, with its percent signs, and without the query. */
    public String rawPath() {
        int mark = target.indexOf('?');
        return mark < 0 ? target : target.substring(0, mark);
    }

    /** The query as the client has sent it, without its question mark. It has no characters if there is none. */
    public String rawQuery() {
        int mark = target.indexOf('?');
        return mark < 0 ? "" : target.substring(mark + 1);
    }

    /** The decoded values of the parameters in the route's path. */
    public Map<String, String> pathParameters() {
        return pathParameters;
    }

    /** Failure: {@code IllegalArgumentException} if the route's path has no such parameter. */
    public String pathParameter(String name) {
        String value = pathParameters.get(name);
        if (value != null) return value;
        throw new IllegalArgumentException(
                "The route's path has no parameter " + name + ". It has " + new TreeSet<>(pathParameters.keySet()));
    }

    /** All headers by their names in lower case, with one value for each line of the request. */
    public Map<String, List<String>> headers() {
        return headers;
    }

    /** The value of a header, whose name may be in any case. The values of a repeated header are joined with commas, and cookies with semicolons. */
    public Optional<String> header(String name) {
        return Headers.joined(headers, name);
    }

    /** The bytes of the body, which are not copied. */
    public byte[] body() {
        return body;
    }

    /** Converts the query by the rules of {@link Deployment#get}. Failure: {@link BadRequest} if it does not fit. */
    public <T> T query(Class<T> type) {
        return cast(new QueryInput(type).read(rawQuery().getBytes(ISO_8859_1)), type);
    }

    /** Converts the body by the rules of {@link Deployment#post}. Failure: an exception that gives the client status 400 or 415. */
    public <T> T json(Class<T> type) {
        WrongMediaType.requireJson(header("Content-Type"));
        return cast(new JsonInput(type).read(body), type);
    }

    /** The body with its media type. Failure: an exception that gives the client status 415, if the type is malformed. */
    public Media media() {
        String type = header("Content-Type").orElse(Media.UNKNOWN);
        if (HeaderValue.isMediaType(type)) return new Media(type, body);
        throw new WrongMediaType("a media type such as image/png", type);
    }

    /** Reads the body as a form. Failure: an exception that gives the client status 400 or 415. */
    public Form form() {
        return Forms.read(media());
    }

    @SuppressWarnings({"unchecked", "UnusedVariable"}) // Class.cast refuses the box of a primitive type
    private static <T> T cast(Object value, Class<T> type) {
        return (T) value;
    }

    /** The method and the path. The query and the headers may contain secrets, so they are left out. */
    @Override
    public String toString() {
        return method + " " + rawPath();
    }
}
