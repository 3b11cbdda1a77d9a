package io.mobula.run.mlflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The calls of MLflow's REST API that Mobula uses, in memory. */
public final class MockMlflow implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final String FILES = "mlflow-artifacts/artifacts";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> experiments = new ArrayList<>();
    private final List<ObjectNode> runs = new ArrayList<>();
    private final List<ObjectNode> versions = new ArrayList<>();
    private final Map<String, String> aliases = new HashMap<>();
    private final Map<String, byte[]> files = new TreeMap<>();
    private volatile Predicate<HttpExchange> refuses = _ -> false;

    public MockMlflow() throws IOException {
        server.createContext("/api/2.0/", this::handle);
        server.start();
    }

    public URI uri() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** Answers these requests with status 403. */
    public void refuse(Predicate<HttpExchange> requests) {
        refuses = requests;
    }

    private void handle(HttpExchange exchange) throws IOException {
        String call = exchange.getRequestURI().getPath().substring("/api/2.0/".length());
        byte[] body = exchange.getRequestBody().readAllBytes();
        int status = 200;
        Object answer = Map.of();
        try {
            if (refuses.test(exchange)) status = 403;
            else if (exchange.getRequestMethod().equals("PUT")) files.put(call.substring(FILES.length() + 1), body);
            else if (call.startsWith(FILES + "/"))
                answer = Optional.ofNullable(files.get(call.substring(FILES.length() + 1)))
                        .orElseThrow();
            else
                answer = answer(
                        call.replaceFirst("^mlflow/", ""), body.length > 0 ? JSON.readTree(body) : query(exchange));
        } catch (NoSuchElementException missing) {
            status = 404;
            answer = Map.of("message", "It was not found.");
        }
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(answer instanceof byte[] file ? file : JSON.writeValueAsBytes(answer));
        exchange.close();
    }

    private static JsonNode query(HttpExchange exchange) {
        ObjectNode query = JSON.createObjectNode();
        for (String pair : exchange.getRequestURI().getRawQuery().split("&", -1))
            query.put(
                    pair.substring(0, pair.indexOf('=')),
                    URLDecoder.decode(pair.substring(pair.indexOf('=') + 1), UTF_8));
        return query;
    }

    private Object answer(String call, JsonNode in) {
        String name = in.path("name").asString("");
        String alias = name + "@" + in.path("alias").asString("");
        switch (call) {
            case "experiments/create" -> experiments.add(name);
            case "runs/create" -> {
                String id = Integer.toString(runs.size());
                ObjectNode run = JSON.createObjectNode();
                run.putObject("info")
                        .setAll((ObjectNode) in)
                        .put("run_id", id)
                        .put("status", "RUNNING")
                        .put("artifact_uri", "mlflow-artifacts:/" + id);
                run.putObject("data").set("tags", in.get("tags"));
                runs.add(run);
                return Map.of("run", run);
            }
            case "runs/update" -> run(in).withObjectProperty("info").setAll((ObjectNode) in);
            case "runs/log-batch" -> {
                for (String kind : List.of("tags", "params", "metrics"))
                    in.path(kind).forEach(run(in).withObjectProperty("data").withArrayProperty(kind)::add);
            }
            case "model-versions/create" -> {
                long earlier = versions.stream()
                        .filter(version -> version.get("name").equals(in.get("name")))
                        .count();
                versions.add(((ObjectNode) in).put("version", Long.toString(earlier + 1)));
                return Map.of("model_version", in);
            }
            case "registered-models/alias" -> {
                if (in.has("version")) aliases.put(alias, in.get("version").asString());
                return Map.of(
                        "model_version",
                        Map.of(
                                "version",
                                Optional.ofNullable(aliases.get(alias)).orElseThrow()));
            }
            default -> {
                return read(call, in);
            }
        }
        return Map.of("experiment_id", name);
    }

    private Object read(String call, JsonNode in) {
        return switch (call) {
            case "experiments/get-by-name" ->
                Map.of(
                        "experiment",
                        Map.of(
                                "experiment_id",
                                experiments.stream()
                                        .filter(in.get("experiment_name").asString()::equals)
                                        .findFirst()
                                        .orElseThrow()));
            case "runs/get" -> Map.of("run", run(in));
            case "runs/search" ->
                Map.of(
                        "runs",
                        runs.reversed().stream()
                                .filter(run -> run.at("/info/experiment_id").equals(in.at("/experiment_ids/0"))
                                        && matches(run.at("/data/tags"), in))
                                .toList());
            case "model-versions/search" ->
                Map.of(
                        "model_versions",
                        versions.stream()
                                .filter(version -> matches(version.get("tags"), in))
                                .toList());
            case "model-versions/get-download-uri" ->
                Map.of(
                        "artifact_uri",
                        versions.stream()
                                .filter(version -> version.get("name").equals(in.get("name"))
                                        && version.get("version").equals(in.get("version")))
                                .findFirst()
                                .orElseThrow()
                                .get("source"));
            case "registered-models/get" -> Map.of();
            case FILES -> Map.of("files", list(in.get("path").asString() + "/"));
            default -> throw new NoSuchElementException(call);
        };
    }

    private List<?> list(String folder) {
        return files.entrySet().stream()
                .filter(file -> file.getKey().startsWith(folder))
                .map(file -> {
                    String[] parts = file.getKey().substring(folder.length()).split("/", 2);
                    return parts.length > 1
                            ? Map.of("path", parts[0], "is_dir", true)
                            : Map.of("path", parts[0], "file_size", file.getValue().length);
                })
                .distinct()
                .toList();
    }

    private ObjectNode run(JsonNode in) {
        return runs.get(Integer.parseInt(in.get("run_id").asString()));
    }

    private static boolean matches(JsonNode tags, JsonNode search) {
        return !search.has("filter")
                || tags.valueStream()
                        .anyMatch(tag -> search.get("filter")
                                .asString()
                                .equals("tags.`" + tag.get("key").asString() + "` = '"
                                        + tag.get("value").asString() + "'"));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
