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
 * A route to a method of a Python object. It takes the whole request, because only the worker knows what the method wants.
 *
 * <p>Stored deployments refer to this record and to the methods in {@link #addTo} by their names.
 *
 * @param httpMethod {@code GET} or {@code POST}; or {@value #WHOLE}, and then the path is a text such as {@code PUT /items/{id}}
 */
public record PythonRoute(String httpMethod, String path, Style style, String method) {
    /** Stands for the method of a route whose path names it. */
    public static final String WHOLE = "WHOLE";

    private static final JsonInput ANY_JSON = new JsonInput(Object.class);

    public enum Style {
        SINGLE,
        BATCH,
        STREAM
    }

    /** As {@link RouteKey#methodAndPath}. */
    String methodAndPath() {
        if (!httpMethod.equals(WHOLE)) return httpMethod + " " + path;
        return path.startsWith("/") ? RouteKey.ANY + " " + path : path;
    }

    /** A stored path without parameters may have any characters. */
    private RouteKey key() {
        return httpMethod.equals(WHOLE)
                ? RouteKey.of(path, WebRequest.class)
                : RouteKey.of(httpMethod, path, Map.class);
    }

    /** The route as Python's {@code Replica} gets it. */
    List<Object> setting() {
        RouteKey key = key();
        String source = key.method().equals(RouteKey.ANY) ? "REQUEST" : key.readsQuery() ? "QUERY" : "BODY";
        return List.of(
                method, source, style.name(), methodAndPath(), key.template().names());
    }

    /** Failure: {@code IllegalArgumentException} if the path is not allowed, or taken. */
    public Deployment<PythonModel> addTo(Deployment<PythonModel> deployment) {
        String route = httpMethod.equals(WHOLE) || !path.startsWith("/") ? path : methodAndPath();
        return switch (style) {
            case SINGLE -> deployment.route(route, WebRequest.class, this::answer);
            case BATCH -> deployment.postBatched(path, WebRequest.class, this::answerAll);
            case STREAM -> deployment.routeStream(route, WebRequest.class, this::stream);
        };
    }

    private Object answer(PythonModel model, Object input) throws InterruptedException {
        var process = (PythonObject) model;
        return process.results(message(List.of(piecesOf(process, input))), _ -> {})
                .getFirst();
    }

    private void stream(PythonModel model, Object input, Emitter<Object> out) throws InterruptedException {
        var process = (PythonObject) model;
        var _ = process.results(message(List.of(piecesOf(process, input))), out::emit);
    }

    /** A malformed body gets its answer here, so that the others need not run again. */
    private List<Object> answerAll(PythonModel model, List<?> requests) throws InterruptedException {
        var process = (PythonObject) model;
        var inputs = new ArrayList<Pieces>();
        var refusals = new ArrayList<Optional<Answer>>();
        for (Object request : requests) {
            try {
                inputs.add(piecesOf(process, request));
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

    /**
     * The parts of one request that the method takes.
     *
     * @param given the argument of Python's {@code Binding.arguments}
     * @param contents the bytes of the body's parts, and then those of a {@code WebRequest}
     */
    private record Pieces(Map<String, Object> given, List<byte[]> contents) {}

    /** @param input stored deployments may have routes that take only the body, or only the query */
    private Pieces piecesOf(PythonObject process, Object input) {
        return switch (input) {
            case WebRequest request -> piecesOf(process.partsOf(this), request);
            case Media body ->
                piecesOf(
                        process.partsOf(this),
                        WebRequest.of(httpMethod, path)
                                .withHeaders(Map.of("content-type", List.of(body.type())))
                                .withBody(body.bytes()));
            default -> new Pieces(Map.of("path", Map.of(), "query", input), List.of());
        };
    }

    private static Pieces piecesOf(List<String> wanted, WebRequest request) {
        var given = new LinkedHashMap<String, Object>();
        var contents = new ArrayList<byte[]>();
        given.put("path", request.pathParameters());
        if (wanted.contains("QUERY") && !request.rawQuery().isEmpty()) given.put("query", request.query(Map.class));
        if (wanted.contains("BODY") && !(wanted.contains("OPTIONAL") && request.body().length == 0)) {
            List<Form.Part> parts = parts(wanted.getLast(), request.media());
            given.put("body", heads(parts));
            parts.forEach(part -> contents.add(part.content().bytes()));
        }
        if (wanted.contains("REQUEST")) {
            given.put("request", List.of(request.method(), request.rawPath(), request.rawQuery(), request.headers()));
            contents.add(request.body());
        } else if (wanted.contains("QUERY") && !wanted.contains("BODY")) RouteKey.refuseUnreadBody(request);
        return new Pieces(given, contents);
    }

    private static List<List<@Nullable String>> heads(List<Form.Part> parts) {
        return parts.stream()
                .map(part -> Arrays.<@Nullable String>asList(
                        part.name(),
                        part.fileName().orElse(null),
                        part.content().type()))
                .toList();
    }

    private List<byte[]> message(List<Pieces> requests) {
        var heads = new ArrayList<Object>(List.of(methodAndPath()));
        var message = new ArrayList<byte[]>();
        for (Pieces request : requests) {
            heads.add(request.given());
            message.addAll(request.contents());
        }
        message.addFirst(ReplicaProcess.head(style.name(), method, heads));
        return message;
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
