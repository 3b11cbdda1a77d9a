package io.mobula.cli.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.tls.BadCertificateException;
import io.mobula.tls.Credentials;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Requests to the API server, for the objects of one namespace.
 *
 * @param tokenFile read for each request, because Kubernetes replaces the token
 */
record KubernetesApi(HttpClient http, URI namespace, Path tokenFile) implements AutoCloseable {
    /** The API server and the folder of the service account, as a pod sees them. */
    static final String OWN_SERVER = "https://kubernetes.default.svc";

    static final String OWN_ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount";

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** @param account a folder with the files of a service account */
    static KubernetesApi connect(String server, Path account) throws IOException {
        if (!Stream.of("token", "ca.crt", "namespace").map(account::resolve).allMatch(Files::isReadable))
            throw new IllegalArgumentException(
                    account
                            + " lacks the files token, ca.crt and namespace. Run the autoscaler in a pod with a service account, or pass --set account=FOLDER.");
        URI namespace = URI.create(server.replaceFirst("/$", "") + "/api/v1/namespaces/"
                + Files.readString(account.resolve("namespace")).strip() + "/");
        try {
            SSLContext trust = Credentials.ofClient(account.resolve("ca.crt")).httpsContext();
            return new KubernetesApi(
                    HttpClient.newBuilder()
                            .version(HttpClient.Version.HTTP_1_1)
                            .sslContext(trust)
                            .connectTimeout(TIMEOUT)
                            .build(),
                    namespace,
                    account.resolve("token"));
        } catch (BadCertificateException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
    }

    JsonNode get(String path) throws IOException {
        return body(send("GET", path, ""));
    }

    boolean exists(String path) throws IOException {
        HttpResponse<String> answer = send("GET", path, "");
        return answer.statusCode() != 404 && body(answer).has("metadata");
    }

    Stream<JsonNode> list(String path, String labelSelector) throws IOException {
        return get(path + "?labelSelector=" + URLEncoder.encode(labelSelector, UTF_8))
                .path("items")
                .valueStream();
    }

    /** The path for objects outside the core group. */
    String inGroup(String group, String path) {
        return namespace.getPath().replace("/api/v1/", "/apis/" + group + "/v1/") + path;
    }

    void create(String path, Object object) throws IOException {
        body(send("POST", path, JsonMapper.shared().writeValueAsString(object)));
    }

    void patch(String path, Object changes) throws IOException {
        body(send("PATCH", path, JsonMapper.shared().writeValueAsString(changes)));
    }

    /** Does nothing if the object is gone. */
    void delete(String path) throws IOException {
        HttpResponse<String> answer = send("DELETE", path, "");
        if (answer.statusCode() != 404) body(answer);
    }

    private HttpResponse<String> send(String method, String path, String body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(namespace.resolve(path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Authorization", "Bearer " + Files.readString(tokenFile).strip())
                .header("Content-Type", method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
                .build();
        // The timeout of a request would not cover the body of its answer.
        var answer = http.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            return answer.copy()
                    .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        } catch (CompletionException failed) {
            answer.cancel(true);
            throw new IOException(
                    "Kubernetes at " + namespace.getAuthority() + " does not answer: " + failed.getCause(), failed);
        }
    }

    @CanIgnoreReturnValue
    private static JsonNode body(HttpResponse<String> answer) throws IOException {
        String why;
        try {
            JsonNode json = JsonMapper.shared().readTree(answer.body());
            if (answer.statusCode() / 100 == 2 && json.isObject()) return json;
            why = json.path("message").asString("no reason");
        } catch (JacksonException ofProxy) {
            why = "the answer is no JSON";
        }
        throw new IOException("Kubernetes answered %s %s with status %d: %s"
                .formatted(answer.request().method(), answer.uri().getPath(), answer.statusCode(), why));
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
