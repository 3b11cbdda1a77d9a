package io.mobula.trace;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A collector that takes OTLP over HTTP. Thread safety: one thread. */
final class HttpCollector implements SpanExporter.Collector {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The answers after which OTLP lets a client send the same request again. */
    private static final Set<Integer> TEMPORARY = Set.of(429, 502, 503, 504);

    private final HttpRequest.Builder request;

    /** Created for the first request, which keeps its start away from that of the program. */
    private @Nullable HttpClient client;

    /** @throws IllegalArgumentException if HTTP does not allow one of the headers */
    HttpCollector(TraceSettings settings) {
        request = HttpRequest.newBuilder(settings.endpoint());
        settings.headers().forEach((name, value) -> {
            try {
                request.header(name, value);
            } catch (IllegalArgumentException withValue) {
                throw new IllegalArgumentException("a header in " + TraceVariables.BASE_HEADERS + " or "
                        + TraceVariables.HEADERS + " is not allowed in HTTP");
            }
        });
        request.setHeader("Content-Type", "application/x-protobuf");
    }

    @Override
    public void send(byte[] spans) throws IOException, InterruptedException {
        if (client == null)
            client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        var answer = client.sendAsync(
                request.POST(HttpRequest.BodyPublishers.ofByteArray(spans)).build(),
                HttpResponse.BodyHandlers.discarding());
        int status;
        try {
            status = answer.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).statusCode();
        } catch (ExecutionException failed) {
            throw new IOException(String.valueOf(failed.getCause()), failed);
        } catch (TimeoutException slow) {
            throw new IOException("it did not answer within " + TIMEOUT.toSeconds() + " s", slow);
        } finally {
            answer.cancel(true);
        }
        if (status / 100 == 2) return;
        String why = "it answered with status " + status;
        throw TEMPORARY.contains(status) ? new IOException(why) : new SpanExporter.Refused(why);
    }

    @Override
    public void close() {
        if (client != null) client.shutdownNow();
    }
}
