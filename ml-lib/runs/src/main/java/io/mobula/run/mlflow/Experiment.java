package io.mobula.run.mlflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Creates, finds and fills the runs of one experiment. Methods block. */
public record Experiment(MlflowClient client, String id) {
    /** The tag by which MLflow nests runs. */
    public static final String PARENT = "mlflow.parentRunId";
    /** The tag by which a later attempt finds a run again. Its value is a {@link #key}. */
    public static final String KEY = "mobula.key";

    /** A batch may have 1,000 entries, of which 100 may be parameters. */
    private static final int METRICS_PER_BATCH = 900;

    private static final int PARAMETERS_PER_BATCH = 100;
    private static final int RUNS_PER_PAGE = 1_000;

    public enum Status {
        RUNNING,
        FINISHED,
        FAILED,
        KILLED
    }

    /** One value of a metric. */
    public record Point(String metric, double value, long step, long atMillis) {}

    /** @param key the value of the tag {@link #KEY}; may be empty */
    public record Found(String id, String key, String status, long endMillis) {}

    /** Finds the experiment of this name, or creates it. */
    public static Experiment named(MlflowClient client, String name) throws IOException {
        Map<String, String> query = Map.of("experiment_name", name);
        Optional<JsonNode> found = client.find("experiments/get-by-name", query);
        if (found.isEmpty()) {
            try {
                return new Experiment(
                        client, client.text(client.post("experiments/create", Map.of("name", name)), "/experiment_id"));
            } catch (IOException refused) {
                found = client.find("experiments/get-by-name", query); // another process may have been faster
                if (found.isEmpty()) throw refused;
            }
        }
        if (found.get().at("/experiment/lifecycle_stage").asString("").equals("deleted"))
            throw client.failure("has deleted the experiment '" + name + "'. Restore it there, or choose another name");
        return new Experiment(client, client.text(found.get(), "/experiment/experiment_id"));
    }

    /** Makes a text of these parts that needs no quoting in a search. */
    public static String key(Object... parts) {
        return UUID.nameUUIDFromBytes(List.of(parts).toString().getBytes(UTF_8)).toString();
    }

    /** Returns the id of the new run. */
    public String create(String name, long startMillis, Map<String, String> tags) throws IOException {
        var run = Map.of("experiment_id", id, "run_name", name, "start_time", startMillis, "tags", pairs(tags));
        return client.text(client.post("runs/create", run), "/run/info/run_id");
    }

    /** The newest run with this {@link #key}. */
    public Optional<Found> find(String key) throws IOException {
        return search(KEY, key, 1).stream().findFirst();
    }

    /** The runs that are nested in this one, by their keys. */
    public Map<String, Found> children(String parent) throws IOException {
        return search(PARENT, parent, Integer.MAX_VALUE).stream()
                .collect(Collectors.toMap(Found::key, run -> run, (newer, _) -> newer));
    }

    private List<Found> search(String tag, String value, int enough) throws IOException {
        var query = new HashMap<String, Object>(Map.of(
                "experiment_ids", List.of(id),
                "filter", "tags.`" + tag + "` = '" + value + "'",
                "max_results", Math.min(enough, RUNS_PER_PAGE)));
        var runs = new ArrayList<Found>();
        while (true) {
            JsonNode page = client.post("runs/search", query);
            for (JsonNode run : page.path("runs")) {
                String key = "";
                for (JsonNode one : run.at("/data/tags"))
                    if (one.path("key").asString("").equals(KEY))
                        key = one.path("value").asString("");
                runs.add(new Found(
                        client.text(run, "/info/run_id"),
                        key,
                        run.at("/info/status").asString(""),
                        run.at("/info/end_time").asLong(0)));
            }
            String next = page.path("next_page_token").asString("");
            if (next.isEmpty() || runs.size() >= enough) return runs;
            query.put("page_token", next);
        }
    }

    public void log(String run, Map<String, ?> parameters, List<Point> points) throws IOException {
        List<Map<String, String>> pairs = pairs(parameters);
        int batches = Math.max(
                Math.ceilDiv(points.size(), METRICS_PER_BATCH), Math.ceilDiv(pairs.size(), PARAMETERS_PER_BATCH));
        for (int batch = 0; batch < batches; batch++) {
            var metrics = part(points, batch, METRICS_PER_BATCH).stream()
                    .map(point -> Map.<String, Object>of(
                            "key",
                            name(point.metric),
                            "value",
                            point.value,
                            "step",
                            point.step,
                            "timestamp",
                            point.atMillis))
                    .toList();
            client.post(
                    "runs/log-batch",
                    Map.of("run_id", run, "metrics", metrics, "params", part(pairs, batch, PARAMETERS_PER_BATCH)));
        }
    }

    public void tag(String run, Map<String, String> tags) throws IOException {
        client.post("runs/log-batch", Map.of("run_id", run, "tags", pairs(tags)));
    }

    /** @param endMillis ignored for {@link Status#RUNNING} */
    public void setStatus(String run, Status status, long endMillis) throws IOException {
        var change = new HashMap<String, Object>(Map.of("run_id", run, "status", status.name()));
        if (status != Status.RUNNING) change.put("end_time", endMillis);
        client.post("runs/update", change);
    }

    private static <T> List<T> part(List<T> all, int number, int size) {
        return all.subList(Math.min(all.size(), number * size), Math.min(all.size(), (number + 1) * size));
    }

    static List<Map<String, String>> pairs(Map<String, ?> values) {
        return new TreeMap<String, Object>(values)
                .entrySet().stream()
                        .map(entry -> Map.of(
                                "key",
                                name(entry.getKey()),
                                "value",
                                entry.getValue().toString()))
                        .toList();
    }

    /** MLflow refuses some characters, such as the dollar sign, and names that are no plain relative paths. */
    private static String name(String name) {
        return name.replaceAll("[^\\p{L}\\p{N}_. /-]|^[/.]|/$|/(?=[/.])", "_");
    }
}
