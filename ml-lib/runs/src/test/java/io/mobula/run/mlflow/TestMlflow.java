package io.mobula.run.mlflow;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** A mock of MLflow, or the real server that {@code -Dtests.mlflow=URL} names. */
public final class TestMlflow implements AutoCloseable {
    /** A run as the server has it, with the last value of each metric. */
    public record Logged(
            String id,
            String name,
            String status,
            Map<String, String> tags,
            Map<String, String> parameters,
            Map<String, String> metrics) {}

    private final MockMlflow mock = new MockMlflow();
    private final URI uri = Optional.ofNullable(System.getProperty("tests.mlflow"))
            .map(URI::create)
            .orElse(mock.uri());
    private final MlflowClient client = new MlflowClient(uri, Map.of());

    public TestMlflow() throws IOException {}

    public URI uri() {
        return uri;
    }

    /** A real server still has the names of earlier tests. */
    public static String unique(String name) {
        return name + "-" + UUID.randomUUID();
    }

    /** The runs of an experiment, sorted by name. */
    public List<Logged> runs(String experiment) throws IOException {
        var runs = new ArrayList<Logged>();
        List<String> ids = List.of(Experiment.named(client, experiment).id());
        for (JsonNode run :
                client.post("runs/search", Map.of("experiment_ids", ids)).path("runs"))
            runs.add(new Logged(
                    run.at("/info/run_id").asString(),
                    run.at("/info/run_name").asString(),
                    run.at("/info/status").asString(),
                    pairs(run.at("/data/tags")),
                    pairs(run.at("/data/params")),
                    pairs(run.at("/data/metrics"))));
        runs.sort(Comparator.comparing(Logged::name));
        return runs;
    }

    /** Adds a version with these files, and gives it the alias {@code champion}. */
    public void addChampion(String model, Map<String, Path> files) throws IOException {
        var registry = new Registry(client);
        String run = Experiment.named(client, model).create("training", 1, Map.of());
        registry.setAlias(registry.add(model, run, files, Map.of()), "champion");
    }

    private static Map<String, String> pairs(JsonNode list) {
        var pairs = new TreeMap<String, String>();
        for (JsonNode pair : list)
            pairs.put(pair.path("key").asString(), pair.path("value").asString());
        return pairs;
    }

    @Override
    public void close() {
        client.close();
        mock.close();
    }
}
