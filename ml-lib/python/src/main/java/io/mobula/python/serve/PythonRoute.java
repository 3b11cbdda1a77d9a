package io.mobula.python.serve;

import io.mobula.api.Emitter;
import io.mobula.python.PythonModel;
import io.mobula.serve.Deployment;
import io.mobula.serve.WebRequest;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.JsonInput;
import io.mobula.serve.replica.WrongMediaType;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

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
        var request = (WebRequest) input;
        return checked(run(model, List.of(select(model, request)), _ -> {}).getFirst(), request);
    }

    private void stream(PythonModel model, Object input, Emitter<Object> out) throws InterruptedException {
        var request = (WebRequest) input;
        for (Object refusal : run(model, List.of(select(model, request)), out::emit)) {
            var _ = checked(refusal, request);
        }
    }

    /** A malformed body gets its answer here, so that the others need not run again. */
    private List<Object> answerAll(PythonModel model, List<?> requests) throws InterruptedException {
        var inputs = new ArrayList<Map<String, Object>>();
        var refusals = new ArrayList<Optional<Answer>>();
        for (Object request : requests) {
            try {
                inputs.add(select(model, (WebRequest) request));
                refusals.add(Optional.empty());
            } catch (BadRequest | WrongMediaType refused) {
                refusals.add(Optional.of(Failures.of(path, refused)));
            }
        }
        Iterator<Object> results = (inputs.isEmpty() ? List.of() : run(model, inputs, _ -> {})).iterator();
        var answers = new ArrayList<Object>();
        for (int i = 0; i < requests.size(); i++) {
            try {
                Optional<Answer> refusal = refusals.get(i);
                answers.add(
                        refusal.isPresent() ? refusal.get() : checked(results.next(), (WebRequest) requests.get(i)));
            } catch (BadRequest malformed) {
                answers.add(Failures.of(path, malformed));
            }
        }
        return answers;
    }

    private Map<String, Object> select(PythonModel model, WebRequest request) {
        return Objects.requireNonNull(((PythonObject) model).parts().get(methodAndPath()))
                .select(request);
    }

    private List<Object> run(PythonModel model, List<Map<String, Object>> requests, Consumer<Object> elements)
            throws InterruptedException {
        return ((PythonObject) model).results(".request", methodAndPath(), requests, elements);
    }

    /** Reads a body that Python could not parse, so that its client gets the message of Java's routes. */
    private static Object checked(Object result, WebRequest request) {
        if (!(result instanceof Replies.MalformedJson(String reason))) return result;
        var _ = ANY_JSON.read(request.body());
        throw new BadRequest(reason);
    }
}
