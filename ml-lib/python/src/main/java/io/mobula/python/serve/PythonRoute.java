package io.mobula.python.serve;

import io.mobula.api.Emitter;
import io.mobula.python.PythonModel;
import io.mobula.serve.Deployment;
import io.mobula.serve.Form;
import io.mobula.serve.Media;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.HeaderValue;
import io.mobula.serve.infer.BadRequest;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.replica.Forms;
import io.mobula.serve.replica.JsonInput;
import io.mobula.serve.replica.WrongMediaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A route to a method of a Python object. A POST route takes any body, because only the worker knows what the method wants.
 *
 * <p>Stored deployments refer to this record and to the methods in {@link #addTo} by their names.
 */
public record PythonRoute(String httpMethod, String path, Style style, String method) {
    private static final JsonInput ANY_JSON = new JsonInput(Object.class);

    public enum Style {
        SINGLE,
        BATCH,
        STREAM
    }

    /** Failure: {@code IllegalArgumentException} if the path is not allowed, or taken. */
    public Deployment<PythonModel> addTo(Deployment<PythonModel> deployment) {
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
                inputs.add(parts(process, body));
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
        if (input instanceof Media body) return message(List.of(parts(process, body)));
        return List.of(ReplicaProcess.head(style.name(), method, input));
    }

    private List<byte[]> message(List<List<Form.Part>> inputs) {
        var heads = inputs.stream()
                .map(parts -> parts.stream()
                        .map(part -> Arrays.asList(
                                part.name(),
                                part.fileName().orElse(null),
                                part.content().type()))
                        .toList())
                .toList();
        var pieces = new ArrayList<>(List.of(ReplicaProcess.head(style.name(), method, heads)));
        inputs.forEach(parts -> parts.forEach(part -> pieces.add(part.content().bytes())));
        return pieces;
    }

    /** Checks a body by the rules of Java's routes. One that is not a form travels as a single part. */
    private List<Form.Part> parts(PythonObject process, Media body) {
        String wanted = process.bodyOf(this);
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
