package io.mobula.serve.http;

import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.infer.BadRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Identifies a route of a deployment.
 *
 * @param method such as {@code PUT}, or {@value #ANY}
 * @param path the path of its URL; a {@link PathTemplate} if the kind {@linkplain Kind#hasTemplate has one}
 */
public record RouteKey(Kind kind, String method, String path) {
    /** The method of a route that takes all methods. */
    public static final String ANY = "*";

    public static final RouteKey OPENAI = new RouteKey(Kind.OPENAI, ANY, "/v1/{path...}");

    private static final Pattern METHOD = Pattern.compile("[A-Z]+(-[A-Z]+)*");
    private static final Pattern PARAMETER = Pattern.compile("/\\{\\w+(\\.\\.\\.)?}(/|$)");
    private static final Set<String> WITHOUT_BODY = Set.of("GET", "DELETE", "OPTIONS");

    /** Says which requests a route takes, and which of their headers its replica gets. */
    public enum Kind {
        /** POST requests with JSON. */
        JSON,
        /** POST requests with any media type. */
        MEDIA,
        /** GET requests, whose query is the input. */
        QUERY,
        /** Requests with another method, or with parameters in the path. */
        TYPED,
        /** Any request. The replica gets its headers. */
        WHOLE,
        /** The same without the route's prefix, for a replica that is a server. */
        SERVER,
        /** The same with its whole path. Deployments share this route, and the request's model chooses among them. */
        OPENAI;

        /** Whether the path may have parameters. The paths of the other kinds may be any text. */
        public boolean hasTemplate() {
            return this == TYPED || this == WHOLE || isOfServer();
        }

        public boolean isOfServer() {
            return this == SERVER || this == OPENAI;
        }
    }

    /**
     * The key of a route such as {@code PUT /items/{id}}. Without a method, the route takes all methods.
     *
     * <p>Failure: {@code IllegalArgumentException} if the text is malformed, or its requests cannot become this input.
     */
    public static RouteKey of(String methodAndPath, Class<?> input) {
        int space = methodAndPath.startsWith("/") ? -1 : methodAndPath.indexOf(' ');
        String method = space < 0 ? ANY : methodAndPath.substring(0, space);
        String path = methodAndPath.substring(space + 1);
        if (!path.startsWith("/") || (space >= 0 && !METHOD.matcher(method).matches()))
            throw new IllegalArgumentException("Route \"" + methodAndPath
                    + "\" must be a path, or a method in capitals and a path, such as PUT /items/{id}");
        if (method.equals("HEAD") || method.equals("CONNECT"))
            throw new IllegalArgumentException("Route \"" + methodAndPath
                    + "\": a route for GET also answers HEAD, and a listener opens no tunnels for CONNECT");
        List<String> names = PathTemplate.parse(path).names();
        if (input == WebRequest.class) return new RouteKey(Kind.WHOLE, method, path);
        if (space < 0)
            throw new IllegalArgumentException("Route " + path + " takes all methods, so its input must be WebRequest."
                    + " Or name a method, as in PUT " + path);
        if (names.isEmpty() && (method.equals("GET") || method.equals("POST"))) return literal(method, path, input);
        return new RouteKey(Kind.TYPED, method, path).checked(input);
    }

    /** The key of a route of {@code get} or {@code post}. Its path may be any text, as long as it has no parameter. */
    public static RouteKey of(String method, String path, Class<?> input) {
        return hasParameter(path) || input == WebRequest.class
                ? of(method + " " + path, input)
                : literal(method, path, input);
    }

    /** The key of all requests below a prefix such as {@code /} or {@code /shop}. */
    public static RouteKey ofServer(String prefix) {
        return new RouteKey(Kind.SERVER, ANY, (prefix.equals("/") ? "" : prefix) + "/{path...}");
    }

    /** Whether a segment of the path has the form of a parameter. */
    public static boolean hasParameter(String path) {
        return PARAMETER.matcher(path).find();
    }

    private static RouteKey literal(String method, String path, Class<?> input) {
        Kind kind = method.equals("GET") ? Kind.QUERY : isMedia(input) ? Kind.MEDIA : Kind.JSON;
        return new RouteKey(kind, method, path).checked(input);
    }

    private static boolean isMedia(Class<?> input) {
        return input == Media.class || input == Form.class;
    }

    private RouteKey checked(Class<?> input) {
        boolean isPlain = input.isPrimitive()
                || input.isArray()
                || input.isEnum()
                || input.getName().startsWith("java.");
        if (readsQuery() && ((isPlain && !Map.class.isAssignableFrom(input)) || isMedia(input)))
            throw new IllegalArgumentException("The input of " + methodAndPath() + " is " + input.getSimpleName()
                    + ": it must be a record with a component for each parameter of the query, or a Map");
        return this;
    }

    /** The name of the route in messages. */
    public String name() {
        return kind == Kind.JSON ? path : methodAndPath();
    }

    /** Such as {@code GET /search}. No two routes have the same. */
    public String methodAndPath() {
        return method + " " + path;
    }

    /** Whether this route can answer the requests for a route of another version of the deployment. */
    public boolean answers(RouteKey sent) {
        return methodAndPath().equals(sent.methodAndPath())
                && (kind == sent.kind
                        || ((kind.hasTemplate() || sent.kind.hasTemplate())
                                && !kind.isOfServer()
                                && !sent.kind.isOfServer()));
    }

    public PathTemplate template() {
        return kind.hasTemplate() ? PathTemplate.parse(path) : PathTemplate.literal(path);
    }

    /** Whether the fields of a typed input come from the query, and not from the body. */
    public boolean readsQuery() {
        return readsQuery(method);
    }

    public static boolean readsQuery(String method) {
        return WITHOUT_BODY.contains(method);
    }

    /** For a route that reads only the query. Without the filter in its body, a {@code DELETE} could delete too much. */
    public static void refuseUnreadBody(byte[] body) {
        if (body.length > 0) throw new BadRequest("This route reads no body. Send the parameters in the query");
    }

    public boolean takes(String requestMethod) {
        return method.equals(requestMethod) || method.equals(ANY);
    }

    /** Whether some request fits both routes of one deployment, and neither route is narrower than the other. */
    public boolean collidesWith(RouteKey other) {
        if (!kind.hasTemplate() && !other.kind.hasTemplate())
            return methodAndPath().equals(other.methodAndPath());
        if (!path.startsWith("/") || !other.path.startsWith("/")) return false;
        if (template().isSameAs(other.template())) return method.equals(other.method);
        return (takes(other.method) || other.takes(method)) && template().collidesWith(other.template());
    }

    /** Whether routes of two deployments claim the same paths. Their methods do not matter, because a path belongs to one deployment. */
    public boolean sharesPathWith(RouteKey other) {
        if (!kind.hasTemplate() && !other.kind.hasTemplate()) return path.equals(other.path);
        if (kind == Kind.OPENAI && other.kind == Kind.OPENAI) return false;
        return template().collidesWith(other.template());
    }
}
