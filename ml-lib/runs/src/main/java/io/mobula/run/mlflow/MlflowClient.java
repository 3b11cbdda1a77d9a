package io.mobula.run.mlflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.PrintableText;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends requests to one MLflow server. Methods block, and throw an {@code IOException} that names the server. */
public final class MlflowClient implements AutoCloseable {
    /** The variables from which MLflow's own client reads its login. */
    public static final List<String> LOGIN =
            List.of("MLFLOW_TRACKING_TOKEN", "MLFLOW_TRACKING_USERNAME", "MLFLOW_TRACKING_PASSWORD");

    private static final Duration USUAL_TIMEOUT = Duration.ofMinutes(1);

    private static final String API = "mlflow/";
    private static final String FILES = "mlflow-artifacts/artifacts";
    /** A file gets one more second for each this many bytes. */
    private static final long MIN_BYTES_PER_SECOND = 100_000;

    private static final int MAX_ANSWER_CHARS = 300;
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;
    private static final Set<Integer> NO_ACCESS = Set.of(401, 403);

    private final String server;
    private final HttpRoute route;
    private final Optional<String> authorization;
    private final Supplier<Duration> timeout;
    private final HttpClient http;

    /** @param environment has the {@link #LOGIN} and the proxies */
    public MlflowClient(URI server, Map<String, String> environment) {
        this(server, environment, () -> USUAL_TIMEOUT);
    }

    /** @param timeout gives the limit of the next request */
    public MlflowClient(URI server, Map<String, String> environment, Supplier<Duration> timeout) {
        this.server = address(server);
        this.route = HttpRoute.of(server, environment);
        this.authorization = authorization(environment);
        this.timeout = timeout;
        this.http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .proxy(route.proxy())
                .build();
    }

    /** Returns the address without a slash at its end. Throws {@code IllegalArgumentException} if it is not one of a server. */
    public static String address(URI server) {
        if (server.getHost() == null
                || server.getUserInfo() != null
                || server.getRawQuery() != null
                || server.getRawFragment() != null
                || !Set.of("http", "https").contains(String.valueOf(server.getScheme())))
            throw new IllegalArgumentException(
                    "The address of an MLflow server must look like http://localhost:5000, without credentials. To write to a folder or a database, run `mlflow server` on it");
        return server.toString().replaceFirst("/+$", "");
    }

    private static Optional<String> authorization(Map<String, String> environment) {
        String user = environment.get("MLFLOW_TRACKING_USERNAME");
        String password = environment.get("MLFLOW_TRACKING_PASSWORD");
        if (user == null || password == null)
            return Optional.ofNullable(environment.get("MLFLOW_TRACKING_TOKEN"))
                    .map(token -> "Bearer " + token.strip());
        return Optional.of("Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    /** Empty if the server has no such thing. */
    Optional<JsonNode> find(String call, Map<String, String> query) throws IOException {
        HttpResponse<String> answer = send(request(API + call + query(query)), BodyHandlers.ofString(), 0);
        return answer.statusCode() == NOT_FOUND ? Optional.empty() : Optional.of(json(answer));
    }

    JsonNode get(String call, Map<String, String> query) throws IOException {
        return json(send(request(API + call + query(query)), BodyHandlers.ofString(), 0));
    }

    @CanIgnoreReturnValue
    JsonNode post(String call, Map<String, ?> body) throws IOException {
        var request = request(API + call)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)));
        return json(send(request, BodyHandlers.ofString(), 0));
    }

    /** The entries of a folder among the files that the server keeps. */
    JsonNode list(String folder) throws IOException {
        return json(send(request(FILES + query(Map.of("path", folder))), BodyHandlers.ofString(), 0))
                .path("files");
    }

    void upload(Path file, String path) throws IOException {
        var request = request(filePath(path)).PUT(BodyPublishers.ofFile(file));
        var _ = json(send(request, BodyHandlers.ofString(), Files.size(file)));
    }

    void download(String path, long sizeBytes, Path file) throws IOException {
        int status = send(request(filePath(path)), BodyHandlers.ofFile(file), sizeBytes)
                .statusCode();
        if (status != OK) throw failure("has answered the download of " + path + " with status " + status);
        if (Files.size(file) != sizeBytes)
            throw failure(
                    "has sent " + Files.size(file) + " of the " + sizeBytes + " bytes of " + path + ". Try again");
    }

    /** A text that the answer must have. */
    String text(JsonNode answer, String pointer) throws IOException {
        if (answer.at(pointer).isString()) return answer.at(pointer).asString();
        throw failure("has answered without " + pointer + ". Check the address");
    }

    IOException failure(String what) {
        return new IOException("MLflow at " + server + " " + PrintableText.of(what));
    }

    private static String filePath(String path) {
        return FILES + "/" + encode(path).replace("%2F", "/");
    }

    private static String query(Map<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + encode(entry.getValue()))
                .collect(Collectors.joining("&", "?", ""));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private HttpRequest.Builder request(String path) {
        var request = HttpRequest.newBuilder(URI.create(server + "/api/2.0/" + path));
        route.headers().forEach(request::header);
        authorization.ifPresent(value -> request.header("Authorization", value));
        return request;
    }

    /** The timeout of a request would not cover the body of its answer. */
    private <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body, long sizeBytes)
            throws IOException {
        long seconds = Math.max(0, timeout.get().toSeconds()) + sizeBytes / MIN_BYTES_PER_SECOND;
        var answer = http.sendAsync(request.build(), body);
        try {
            return answer.get(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The request to MLflow at " + server + " was interrupted");
        } catch (TimeoutException e) {
            throw failure("has not answered within " + seconds + " s");
        } catch (ExecutionException e) {
            throw new IOException(
                    "MLflow at " + server + " does not answer: " + e.getCause()
                            + ". Check the address, and that the server runs",
                    e.getCause());
        } finally {
            answer.cancel(true);
        }
    }

    private JsonNode json(HttpResponse<String> answer) throws IOException {
        String text = answer.body();
        String remedy = ". Check the address";
        try {
            JsonNode json = JsonMapper.shared().readTree(text);
            if (answer.statusCode() == OK) return json;
            if (json.path("message").isString()) remedy = "";
            text = json.path("message").asString(text);
        } catch (JacksonException notJson) {
            text = text.strip();
        }
        if (NO_ACCESS.contains(answer.statusCode()))
            remedy = ". Check the address and the variables MLFLOW_TRACKING_TOKEN, _USERNAME and _PASSWORD";
        throw failure("has answered " + answer.uri().getPath() + " with status " + answer.statusCode() + ": "
                + text.substring(0, Math.min(text.length(), MAX_ANSWER_CHARS)) + remedy);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
