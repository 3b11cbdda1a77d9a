package io.mobula.workflow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Secret;
import io.mobula.api.Task;
import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.run.host.StepTimeout;
import io.mobula.workflow.internal.MapWithContents;
import io.mobula.workflow.internal.OutText;
import io.mobula.workflow.io.HttpBody;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A body that sends one HTTP request and returns the answer. In a step, the header {@code Idempotency-Key}
 * has the {@linkplain StepContext#idempotencyKey step's key}. Redirects are not followed. A login in the URL is sent as basic authentication, unless
 * the request has the header {@code Authorization}. The variables {@code HTTPS_PROXY}, {@code HTTP_PROXY} and {@code NO_PROXY} apply.
 *
 * <p>Failure: {@link StatusException} if the status is not 2xx; {@link IOException} if the answer does not begin within 5 minutes in a step without a timeout, is incomplete, or has
 * more than 16 GiB.
 *
 * @param body the text to send, in the charset of the header {@code Content-Type}, or else in UTF-8
 */
public record HttpCall(String method, URI uri, Map<String, String> headers, String body)
        implements Task<HttpCall.Answer> {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(30);
    private static final Duration ANSWER_LIMIT = Duration.ofMinutes(5);
    private static final Pattern PAGE_TITLE = Pattern.compile("(?is)\\s*<(?:!doctype )?html.*?<title>([^<]+)</title>");

    /** A part of a path with 12 or more letters and digits in a row, among them a digit. */
    private static final Pattern KEY_IN_PATH = Pattern.compile("(?<=/)[^/]*?(?=[A-Za-z]*\\d)[A-Za-z0-9]{12}[^/]*");

    private static final int MOST_ERROR_CHARS = 500;

    /**
     * The response to the request.
     *
     * @param headers by their names in lower case
     */
    public record Answer(int status, Map<String, List<String>> headers, String text) {
        static Answer of(int status, Map<String, List<String>> headers, Content body) {
            String text;
            try {
                text = body.isSmall() ? HttpBody.text(body, headers) : "";
            } catch (IllegalStateException binary) {
                text = ""; // it fails only for a step that asks for the text
            }
            Optional<Content> raw = body.equals(Content.of(text)) ? Optional.empty() : Optional.of(body);
            return new Answer(status, MapWithContents.of(headers, Map.of(), raw), text);
        }

        @Override
        public Map<String, List<String>> headers() {
            return MapWithContents.entries(headers);
        }

        /**
         * The body in the charset that the answer declares, or else in UTF-8. Fails like {@link Content#text()} if it is
         * not such text, or too large for the heap.
         */
        @Override
        public String text() {
            return text.isEmpty() ? HttpBody.text(body(), headers()) : text;
        }

        /** The body, byte for byte. A {@code Content-Encoding} of gzip or deflate is undone. */
        public Content body() {
            return MapWithContents.body(headers).orElseGet(() -> Content.of(text));
        }
    }

    /** Thrown for an answer whose status is not 2xx. */
    public static final class StatusException extends IOException implements RetryAfter {
        private static final long serialVersionUID = 1L;

        private final int status;
        private final long retryAfterMillis;

        private StatusException(int status, String message, Duration retryAfter) {
            super(message);
            this.retryAfterMillis = retryAfter.toMillis();
            this.status = status;
        }

        public int status() {
            return status;
        }

        /** The pause that the header {@code Retry-After} asks for; zero without it. A step waits at least this long before its next attempt. */
        @Override
        public Duration retryAfter() {
            return Duration.ofMillis(retryAfterMillis);
        }
    }

    public HttpCall {
        OutText.refuseIn("The body of the request", body);
        headers.values().forEach(value -> OutText.refuseIn("A header of the request", value));
        headers = Collections.unmodifiableMap(new TreeMap<>(headers));
    }

    public static HttpCall get(String uri) {
        return new HttpCall("GET", URI.create(uri), Map.of(), "");
    }

    public static HttpCall postJson(String uri, String json) {
        return new HttpCall("POST", URI.create(uri), Map.of("Content-Type", "application/json"), json);
    }

    public HttpCall header(String name, String value) {
        var all = new HashMap<>(headers);
        all.put(name, value);
        return new HttpCall(method, uri, all, body);
    }

    /** This request with a body of any size, such as the output of a command. */
    public Upload withBody(Content content) {
        return new Upload(this, content, Map.of());
    }

    /**
     * A request that sends bytes in place of a text.
     *
     * @param secrets the name of the secret for each header
     */
    public record Upload(HttpCall request, Content body, Map<String, String> secrets) implements Task<Answer> {
        public Upload {
            if (!request.body().isEmpty())
                throw new IllegalArgumentException("The request has a text as its body already. Give it an empty one");
            secrets = Collections.unmodifiableMap(new TreeMap<>(secrets));
        }

        /** See {@link HttpCall#withSecrets}. */
        public Upload withSecrets(Map<String, String> secretHeaders) {
            return new Upload(request, body, secretHeaders);
        }

        @Override
        public Answer call() throws IOException, InterruptedException {
            return request.send(body, secrets);
        }

        @Override
        public String toString() {
            return request.toString();
        }
    }

    /**
     * This request with headers whose values are {@linkplain Secret secrets}. They are read in each attempt, and masked
     * wherever the answer is shown. A secret follows the text that {@link #header} has set, such as {@code "Bearer "}.
     *
     * @param secretHeaders the name of the secret for each header
     */
    public Task<Answer> withSecrets(Map<String, String> secretHeaders) {
        return new WithSecrets(this, new TreeMap<>(secretHeaders));
    }

    record WithSecrets(HttpCall request, Map<String, String> secrets) implements Task<Answer> {
        @Override
        public Answer call() throws IOException, InterruptedException {
            return request.send(request.encodedBody(), secrets);
        }

        @Override
        public String toString() {
            return request.toString();
        }
    }

    /** Leaves out the path, the query, the headers and the body, which may contain secrets. */
    @Override
    public String toString() {
        return method + " to " + uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort());
    }

    @Override
    public Answer call() throws IOException, InterruptedException {
        return send(encodedBody(), Map.of());
    }

    /** A class of its own, because an executor is not kept after it has loaded a class that opens a client. */
    private static final class Clients {
        static HttpClient open(HttpRoute route) {
            return HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(route.proxy())
                    .connectTimeout(CONNECT_LIMIT)
                    .build();
        }
    }

    private Answer send(Content sent, Map<String, String> secrets) throws IOException, InterruptedException {
        HttpRoute route = HttpRoute.of(uri);
        HttpRequest.Builder request = HttpRequest.newBuilder(route.uri()).method(method, publisher(sent));
        if (StepTimeout.find().isEmpty()) request.timeout(ANSWER_LIMIT);
        StepContext.find().ifPresent(step -> request.header("Idempotency-Key", step.idempotencyKey()));
        route.headers().forEach(request::header);
        headers.forEach(request::setHeader);
        secrets.forEach((name, secret) -> {
            String value = headers.getOrDefault(name, "") + Secret.read(secret).reveal();
            try {
                request.setHeader(name, value);
            } catch (IllegalArgumentException quotesTheValue) {
                throw new IllegalArgumentException(
                        "The secret " + secret + " cannot be sent in the header " + name + ". Store one line of ASCII");
            }
        });
        HttpResponse<InputStream> answer;
        Content content;
        try (HttpClient client = Clients.open(route)) {
            answer = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream bytes = answer.body()) {
                content = HttpBody.read(bytes, answer.headers().map());
            }
        } catch (IOException failure) {
            if (Thread.interrupted()) throw new InterruptedException();
            throw new IOException(this + " failed: " + failure, failure);
        }
        if (answer.statusCode() / 100 == 2)
            return Answer.of(answer.statusCode(), Map.copyOf(answer.headers().map()), content);
        throw new StatusException(
                answer.statusCode(),
                this + shownPath() + " got status " + answer.statusCode() + ": " + summary(content),
                RetryAfter.read(answer.headers()::firstValue));
    }

    /** The path of a download, without parts that look like keys. The path of another request often is a key. */
    private String shownPath() {
        return method.equals("GET")
                ? KEY_IN_PATH
                        .matcher(SecretMask.ofProcess().apply(uri.getRawPath()))
                        .replaceAll("…")
                : "";
    }

    /** The beginning of an answer, or the title of a web page. */
    private static String summary(Content answer) {
        String beginning = answer.beginning(UTF_8, MOST_ERROR_CHARS);
        Matcher title = PAGE_TITLE.matcher(beginning);
        return title.lookingAt() ? title.group(1).strip() : beginning;
    }

    private Content encodedBody() {
        var byName = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        byName.putAll(headers);
        return Content.of(body, body.isEmpty() ? UTF_8 : HttpBody.charset(byName.getOrDefault("Content-Type", "")));
    }

    private static HttpRequest.BodyPublisher publisher(Content content) {
        if (content.sizeBytes() == 0) return HttpRequest.BodyPublishers.noBody();
        return HttpRequest.BodyPublishers.fromPublisher(
                HttpRequest.BodyPublishers.ofInputStream(content::open), content.sizeBytes());
    }
}
