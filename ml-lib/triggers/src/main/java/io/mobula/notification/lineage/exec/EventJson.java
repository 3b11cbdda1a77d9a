package io.mobula.notification.lineage.exec;

import io.mobula.run.asset.AssetStore;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StepPaths;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes events in the form of OpenLineage's {@code RunEvent}, version 2-0-2. */
final class EventJson {
    private static final String SCHEMA = "https://openlineage.io/spec/2-0-2/OpenLineage.json#/$defs/RunEvent";

    private final String namespace;
    private final DatasetJson datasets;

    EventJson(String namespace, AssetStore assets) {
        this.namespace = namespace;
        this.datasets = new DatasetJson(namespace, assets);
    }

    byte[] of(LineageEvent event) {
        ObjectNode json = JsonMapper.shared().createObjectNode();
        json.put("eventType", event.type().name()).put("eventTime", time(event.atMillis()));
        json.put("producer", Facets.PRODUCER).put("schemaURL", SCHEMA);
        identify(json, event, event.step());
        ObjectNode run = json.withObjectProperty("run");
        Facets.JOB_TYPE
                .addTo(json.withObjectProperty("job"))
                .put("processingType", "BATCH")
                .put("integration", "MOBULA")
                .put("jobType", event.step().isPresent() ? "TASK" : "DAG");
        Facets.NOMINAL_TIME.addTo(run).put("nominalStartTime", time(event.run().scheduledMillis()));
        addTags(Facets.TAGS.addTo(run).putArray("tags"), event);
        event.failure().ifPresent(problem -> {
            ObjectNode error = Facets.ERROR.addTo(run);
            error.put("message", problem.message()).put("programmingLanguage", "JAVA");
            if (!problem.stack().isEmpty()) error.put("stackTrace", problem.stack());
        });
        ArrayNode inputs = json.putArray("inputs");
        ArrayNode outputs = json.putArray("outputs");
        event.step().ifPresent(step -> {
            identify(Facets.PARENT.addTo(run), event, Optional.empty());
            step.inputs().forEach((asset, version) -> datasets.addInput(inputs, asset, version));
            step.outputs().forEach((asset, version) -> datasets.addOutput(outputs, asset, version));
        });
        return JsonMapper.shared().writeValueAsBytes(json);
    }

    /** The id follows from the event alone, so every process gives the same one. */
    private void identify(ObjectNode json, LineageEvent event, Optional<LineageEvent.Attempt> step) {
        RunSummary.Identity run = event.run().identity();
        var id = new HashInput().text(namespace).text(run.id()).number(run.startedMillis());
        id.number(event.generation())
                .optional(step, (out, attempt) -> out.text(attempt.path()).number(attempt.number()));
        json.putObject("run").put("runId", UUID.nameUUIDFromBytes(id.toBytes()).toString());
        String suffix =
                step.map(attempt -> "." + StepPaths.label(attempt.path())).orElse("");
        json.putObject("job").put("namespace", namespace).put("name", run.workflow() + suffix);
    }

    private static void addTags(ArrayNode tags, LineageEvent event) {
        BiConsumer<String, String> add = (key, value) ->
                tags.addObject().put("key", key).put("value", value).put("source", "MOBULA");
        add.accept("run", event.run().identity().id());
        event.run().partition().ifPresent(key -> add.accept("partition", key));
        event.step().ifPresent(step -> {
            add.accept("step", step.path());
            add.accept("attempt", Integer.toString(step.number()));
            if (step.isCached()) add.accept("cached", "true");
        });
    }

    private static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
