package io.mobula.trace;

import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.rule.RetryAfter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A collector that takes OTLP over HTTP. Thread safety: one thread. */
public final class HttpCollector implements SpanExporter.Collector {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The answers after which OTLP lets a client send the same request again. */
    private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private final HttpRoute route;
    private final HttpRequest.Builder request;

    /** Created for the first request, which keeps its start away from that of the program. */
    private @Nullable HttpClient client;

    /** @throws IllegalArgumentException if HTTP does not allow one of the headers, or the proxy cannot be used */
    public HttpCollector(URI endpoint, Map<String, String> headers) {
        this(HttpRoute.of(endpoint), headers);
    }

    HttpCollector(HttpRoute route, Map<String, String> headers) {
        this.route = route;
        request = HttpRequest.newBuilder(route.uri());
        route.headers().forEach(request::header);
        headers.forEach((name, value) -> {
            try {
                request.setHeader(name, value);
            } catch (IllegalArgumentException withValue) {
                throw new IllegalArgumentException("a header in " + TraceVariables.BASE_HEADERS
                        + " or in its variant for traces or metrics is not allowed in HTTP");
            }
        });
        request.setHeader("Content-Type", "application/x-protobuf");
    }

    /** Also throws if the collector has rejected a part. {@link RetryAfter#of} gives the pause that it has asked for. */
    @Override
    public void send(byte[] message) throws IOException, InterruptedException {
        if (client == null)
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(route.proxy())
                    .build();
        var answer = client.sendAsync(
                request.POST(HttpRequest.BodyPublishers.ofByteArray(message)).build(),
                HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_ANSWER_BYTES));
        HttpResponse<byte[]> response;
        try {
            response = answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(String.valueOf(failed.getCause()), failed);
        } catch (TimeoutException slow) {
            throw new IOException("it did not answer within " + TIMEOUT.toSeconds() + " s", slow);
        } finally {
            answer.cancel(true);
        }
        int status = response.statusCode();
        if (status / 100 == 2) {
            Optional<String> rejection = PartialSuccess.of(response.body());
            if (rejection.isPresent()) throw new SpanExporter.Partial(rejection.get());
            return;
        }
        String why = "it answered with status " + status;
        throw TEMPORARY.contains(status)
                ? new RetryAfter.Failure(why, RetryAfter.read(response.headers()::firstValue))
                : new SpanExporter.Refused(why);
    }

    @Override
    public void close() {
        if (client != null) client.shutdownNow();
    }
}
