package io.mobula.python.serve;

import io.mobula.api.Emitter;
import io.mobula.python.PythonModel;
import io.mobula.serve.Deployment;
import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.WebRequest;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.Forms;
import io.mobula.serve.replica.JsonInput;
import io.mobula.serve.replica.WrongMediaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A route to a method of a Python object. A POST route takes any body, because only the worker knows what the method wants.
 *
 * <p>Stored deployments refer to this record and to the methods in {@link #addTo} by their names.
 *
 * @param httpMethod {@code GET} or {@code POST}; or {@value #WHOLE}, and then the path is a text such as {@code PUT /items/{id}}
 */
public record PythonRoute(String httpMethod, String path, Style style, String method) {
    /** Stands for the method of a route whose replica gets the whole request. */
    public static final String WHOLE = "WHOLE";

    private static final JsonInput ANY_JSON = new JsonInput(Object.class);

    public enum Style {
        SINGLE,
        BATCH,
        STREAM
    }

    /** Only the whole request has the parameters of a path. The method of a batch takes none. */
    public static PythonRoute of(String httpMethod, String path, Style style, String method) {
        return !httpMethod.equals(WHOLE) && style != Style.BATCH && path.startsWith("/") && RouteKey.hasParameter(path)
                ? new PythonRoute(WHOLE, httpMethod + " " + path, style, method)
                : new PythonRoute(httpMethod, path, style, method);
    }

    /** As {@link RouteKey#methodAndPath}. */
    String methodAndPath() {
        if (!httpMethod.equals(WHOLE)) return httpMethod + " " + path;
        return path.startsWith("/") ? RouteKey.ANY + " " + path : path;
    }

    /** The route as Python's {@code Replica} gets it. */
    List<Object> setting() {
        if (!httpMethod.equals(WHOLE)) return List.of(method, httpMethod, style.name(), methodAndPath(), List.of());
        RouteKey key = RouteKey.of(path, WebRequest.class);
        String source = key.method().equals(RouteKey.ANY) ? "REQUEST" : key.readsQuery() ? "QUERY" : "BODY";
        return List.of(
                method, source, style.name(), methodAndPath(), key.template().names());
    }

    /** Failure: {@code IllegalArgumentException} if the path is not allowed, or taken. */
    public Deployment<PythonModel> addTo(Deployment<PythonModel> deployment) {
        if (httpMethod.equals(WHOLE))
            return style == Style.STREAM
                    ? deployment.routeStream(path, WebRequest.class, this::stream)
                    : deployment.route(path, WebRequest.class, this::answer);
        if (httpMethod.equals("GET"))
            return style == Style.STREAM
                    ? deployment.getStream(path, Map.class, this::stream)
                    : deployment.get(path, Map.class, this::answer);
        return switch (style) {
            case SINGLE -> deployment.post(path, Media.class, this::answer);
            case BATCH -> deployment.postBatched(path, Media.class, this::answerAll);
            case STREAM -> deployment.postStream(path, Media.class, this::stream);
        };
    }

    private Object answer(PythonModel model, Object input) throws InterruptedException {
        var process = (PythonObject) model;
        return process.results(message(process, input), _ -> {}).getFirst();
    }

    private void stream(PythonModel model, Object input, Emitter<Object> out) throws InterruptedException {
        var process = (PythonObject) model;
        var _ = process.results(message(process, input), out::emit);
    }

    /** A malformed body gets its answer here, so that the others need not run again. */
    private List<Object> answerAll(PythonModel model, List<Media> bodies) throws InterruptedException {
        var process = (PythonObject) model;
        var inputs = new ArrayList<List<Form.Part>>();
        var refusals = new ArrayList<Optional<Answer>>();
        for (Media body : bodies) {
            try {
                inputs.add(parts(process.bodyOf(this), body));
                refusals.add(Optional.empty());
            } catch (BadRequest | WrongMediaType refused) {
                refusals.add(Optional.of(Failures.of(path, refused)));
            }
        }
        Iterator<Object> results =
                (inputs.isEmpty() ? List.of() : process.results(message(inputs), _ -> {})).iterator();
        return refusals.stream()
                .map(refusal -> refusal.isPresent() ? refusal.get() : results.next())
                .toList();
    }

    private List<byte[]> message(PythonObject process, Object input) {
        if (input instanceof WebRequest request) return wholeMessage(process, request);
        if (input instanceof Media body) return message(List.of(parts(process.bodyOf(this), body)));
        return List.of(ReplicaProcess.head(style.name(), method, input));
    }

    /** The worker gets only the parts of the request that the method takes. The body of a {@code WebRequest} is the last piece. */
    private List<byte[]> wholeMessage(PythonObject process, WebRequest request) {
        List<String> wanted = process.partsOf(this);
        var given = new LinkedHashMap<String, Object>();
        var contents = new ArrayList<byte[]>();
        given.put("path", request.pathParameters());
        if (wanted.contains("QUERY")) given.put("query", request.query(Map.class));
        if (wanted.contains("BODY")) {
            List<Form.Part> parts = parts(wanted.getLast(), request.media());
            given.put("body", heads(parts));
            parts.forEach(part -> contents.add(part.content().bytes()));
        }
        if (wanted.contains("REQUEST")) {
            given.put("request", List.of(request.method(), request.rawPath(), request.rawQuery(), request.headers()));
            contents.add(request.body());
        } else if (wanted.contains("QUERY") && !wanted.contains("BODY")) RouteKey.refuseUnreadBody(request);
        contents.addFirst(ReplicaProcess.head(style.name(), method, List.of(methodAndPath(), given)));
        return contents;
    }

    private static List<List<@Nullable String>> heads(List<Form.Part> parts) {
        return parts.stream()
                .map(part -> Arrays.<@Nullable String>asList(
                        part.name(),
                        part.fileName().orElse(null),
                        part.content().type()))
                .toList();
    }

    private List<byte[]> message(List<List<Form.Part>> inputs) {
        var heads = inputs.stream().map(PythonRoute::heads).toList();
        var pieces = new ArrayList<>(List.of(ReplicaProcess.head(style.name(), method, heads)));
        inputs.forEach(parts -> parts.forEach(part -> pieces.add(part.content().bytes())));
        return pieces;
    }

    /** Checks a body by the rules of Java's routes. One that is not a form travels as a single part. */
    private static List<Form.Part> parts(String wanted, Media body) {
        if (wanted.equals("FORM")) return Forms.read(body).parts();
        if (wanted.equals("JSON")) {
            if (!body.type().equals(Media.UNKNOWN)
                    && !HeaderValue.parse(body.type()).isJson())
                throw new WrongMediaType("application/json", body.type());
            var _ = ANY_JSON.read(body.bytes());
        }
        return List.of(new Form.Part("body", Optional.empty(), body));
    }
}
