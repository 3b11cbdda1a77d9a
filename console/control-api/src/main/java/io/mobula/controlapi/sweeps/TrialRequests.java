package io.mobula.controlapi.sweeps;

import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SavedValue;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Reply;
import io.mobula.python.tune.PlainParameters;
import io.mobula.run.AttachedRuns;
import io.mobula.run.log.RunData;
import io.mobula.run.log.RunStore;
import io.mobula.run.log.Values;
import io.mobula.tune.request.RequestSlots;
import io.mobula.tune.request.SweepAnswer;
import io.mobula.tune.request.SweepRequest;
import io.mobula.tune.state.FolderParts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Passes requests on to a running sweep, and reads its checkpoints that are folders. */
record TrialRequests(Backend backend) {

    private record Body(
            String action,
            Optional<Integer> trial,
            Optional<Map<String, Object>> config,
            Optional<String> name,
            Optional<Map<String, Object>> domain,
            Optional<Object> metrics,
            Optional<String> cause) {}

    private record TrialState(int number, String id, Map<String, @Nullable Object> config, boolean ended) {}

    private record Answer(Optional<TrialState> trial) {}

    Reply send(ApiRequest http) {
        SweepRequest request;
        try {
            request = request(http.body(Body.class));
        } catch (IllegalArgumentException wrong) {
            throw ApiException.badRequest(wrong.getMessage() + ".");
        }
        RunData sweep = sweep(http);
        var slots = new RequestSlots(sweep, new Values(sweep.storage(), SweepRequest.class.getClassLoader()));
        return switch (slots.send(runs(), new SweepRequest.Plain(request))) {
            case SweepAnswer.Accepted(int number, String id, Object config, boolean ended) ->
                Reply.json(new Answer(
                        Optional.of(new TrialState(number, id, PlainParameters.config((Map<?, ?>) config), ended))));
            case SweepAnswer.NoTrialLeft _
            when request instanceof SweepRequest.Ask -> Reply.json(new Answer(Optional.empty()));
            case SweepAnswer.NoTrialLeft(String message) -> throw ApiException.conflict(message + ".");
            case SweepAnswer.Conflict(String message) -> throw ApiException.conflict(message + ".");
            case SweepAnswer.Invalid(String message) -> throw ApiException.badRequest(message + ".");
        };
    }

    private static SweepRequest request(Body body) {
        if (body.action.equals("ask")) return new SweepRequest.Ask();
        if (!body.action.equals("add")) return new SweepRequest.ForTrial(required(body.trial, "trial"), action(body));
        var config = new LinkedHashMap<>(required(body.config, "config"));
        config.replaceAll((_, value) -> PlainParameters.value(value));
        return new SweepRequest.Add(config);
    }

    private static SweepRequest.Action action(Body body) {
        return switch (body.action) {
            case "suggest" ->
                new SweepRequest.Suggest(
                        required(body.name, "name"), PlainParameters.domain(required(body.domain, "domain")));
            case "prune" -> new SweepRequest.Prune();
            case "fail" -> new SweepRequest.Fail(required(body.cause, "cause"));
            default -> new SweepRequest.Tell(metrics(required(body.metrics, "metrics")), body.action.equals("tell"));
        };
    }

    private static Object metrics(Object given) {
        if (metric(given) instanceof Number objective) return objective;
        if (!(given instanceof Map<?, ?> named))
            throw new IllegalArgumentException("metrics must be a number or an object");
        var metrics = new LinkedHashMap<Object, @Nullable Object>();
        named.forEach((name, value) -> metrics.put(name, metric(value)));
        return metrics;
    }

    /** As everywhere in this API, NaN and the infinities are texts. */
    private static @Nullable Object metric(@Nullable Object value) {
        return value instanceof String text && text.matches("NaN|-?Infinity")
                ? Double.valueOf(text)
                : PlainParameters.asFromWorker(value);
    }

    private static <T> T required(Optional<T> field, String name) {
        return field.orElseThrow(() -> new IllegalArgumentException("This action needs the field " + name));
    }

    Reply checkpointPart(ApiRequest request) {
        RunData sweep = sweep(request);
        List<SavedValue> parts;
        try {
            parts = FolderParts.find(
                            sweep,
                            request.integer("trial"),
                            request.query("hash").orElseThrow())
                    .parts();
        } catch (NoSuchElementException gone) {
            throw ApiException.notFound(gone.getMessage() + ".");
        }
        int part = request.integer("part");
        if (part >= parts.size()) throw ApiException.notFound("The checkpoint has only " + parts.size() + " parts.");
        return Reply.download(
                "checkpoint.zip." + part,
                "application/octet-stream",
                body -> body.write(FolderParts.read(sweep.storage(), parts.get(part))));
    }

    private RunData sweep(ApiRequest request) {
        String id = request.path("id");
        RunStore store = runs().store();
        if (store.find(id)
                .filter(run -> AttachedRuns.hasSweep(store.journal(), run.summary()))
                .isEmpty()) throw ApiException.notFound("There is no sweep '" + id + "'. It may have expired.");
        return new RunData(RunStorage.of(backend.session()), id);
    }

    private AttachedRuns runs() {
        return new AttachedRuns(backend.session(), RunStorage.of(backend.session()));
    }
}
