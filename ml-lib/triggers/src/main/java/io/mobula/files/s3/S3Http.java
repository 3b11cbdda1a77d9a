package io.mobula.files.s3;

import io.mobula.api.spi.HttpRoute;
import io.mobula.api.spi.rule.RetryAfter;
import io.mobula.api.spi.rule.RetryRule;
import io.mobula.files.s3.S3Server.Keys;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Sends requests to a server, and repeats them after failures that may pass. */
record S3Http(S3Server server) {
    /** How long the server may stay silent. */
    static final Duration TIME_LIMIT = Duration.ofSeconds(30);

    /** The limit for an upload or a copy. A body adds the time that it takes at {@link #MIN_BYTES_PER_SECOND}. */
    private static final Duration UPLOAD_LIMIT = Duration.ofMinutes(5);

    private static final long MIN_BYTES_PER_SECOND = 32 << 10;
    private static final int MAX_XML_BYTES = 16 << 20;
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);
    private static final Duration MAX_CLOCK_ERROR = Duration.ofMinutes(4);
    private static final RetryRule PAUSES = new RetryRule(0, List.of(), 250_000_000, 2, 0.5, Long.MAX_VALUE);

    /** One client for each proxy. They keep connections open, and their threads are daemons. */
    private static final Map<List<Proxy>, HttpClient> CLIENTS = new ConcurrentHashMap<>();

    interface Read<T> {
        T run() throws IOException;
    }

    private interface Reader<T> {
        T read(HttpResponse<InputStream> answer, Optional<Keys> keys) throws IOException;
    }

    /** Returns a successful answer, whose body the caller must close. */
    HttpResponse<InputStream> open(S3Request request) throws IOException {
        return send(request, (answer, _) -> answer);
    }

    /** Returns the headers of a successful answer. */
    HttpHeaders headers(S3Request request) throws IOException {
        return send(request, (answer, _) -> {
            var _ = bytes(answer, TIME_LIMIT);
            return answer.headers();
        });
    }

    /** Returns an answer that has this element. S3 may report an error with status 200, and so may a wrong server. */
    S3Page xml(S3Request request, String element) throws IOException {
        return send(request, (answer, keys) -> {
            S3Page page = S3Page.parse(bytes(answer, limit(request)));
            if (page.fields().containsKey(element)) return page;
            throw new S3Refusal(answer.statusCode(), answer.headers(), page, server, keys);
        });
    }

    private <T> T send(S3Request request, Reader<T> reader) throws IOException {
        S3Server.Bucket bucket = server.bucket(request.target().bucket());
        Duration clockError = Duration.ZERO;
        for (int attempt = 1; ; attempt++) {
            Optional<Keys> keys = server.keys();
            HttpRequest signed = sign(new S3Signer(bucket, keys, Clock.offset(Clock.systemUTC(), clockError)), request);
            try {
                HttpResponse<InputStream> answer = exchange(bucket.route(), signed);
                if (answer.statusCode() / 100 == 2) return reader.read(answer, keys);
                throw new S3Refusal(answer.statusCode(), answer.headers(), error(answer), server, keys);
            } catch (IOException failure) {
                if (attempt >= server.attempts()) throw failure;
                if (failure instanceof S3Refusal refusal && !refusal.isPassing()) {
                    if (refusal.status != 403 || !clockError.isZero()) throw refusal;
                    clockError = clockError(refusal.headers).orElseThrow(() -> refusal);
                } else pause(attempt, failure);
            }
        }
    }

    private static HttpRequest sign(S3Signer signer, S3Request request) throws IOException {
        try {
            return signer.sign(request).timeout(limit(request)).build();
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        } catch (IllegalArgumentException quotesTheKeys) {
            throw new IOException("the keys cannot be used in a request. Check them for line breaks");
        }
    }

    private static Duration limit(S3Request request) {
        return request.isUpload()
                ? UPLOAD_LIMIT.plusSeconds(request.body().sizeBytes() / MIN_BYTES_PER_SECOND)
                : TIME_LIMIT;
    }

    private static HttpResponse<InputStream> exchange(HttpRoute route, HttpRequest request) throws IOException {
        HttpClient client = CLIENTS.computeIfAbsent(
                route.proxy().select(route.uri()),
                _ -> HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(TIME_LIMIT)
                        .proxy(route.proxy())
                        .build());
        try {
            return client.send(request, HttpResponse.BodyHandlers.ofInputStream());
        } catch (IOException silent) {
            throw new IOException(route + " did not answer: " + silent + ". Check the endpoint and the network");
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("it was interrupted");
        }
    }

    private static byte[] bytes(HttpResponse<InputStream> answer, Duration limit) throws IOException {
        try (InputStream body = new TimedBody(answer.body(), limit)) {
            return body.readNBytes(MAX_XML_BYTES);
        }
    }

    /** A proxy sends its errors in other forms than XML. Then only the status counts. */
    private static S3Page error(HttpResponse<InputStream> answer) {
        try {
            return S3Page.parse(bytes(answer, TIME_LIMIT));
        } catch (IOException other) {
            return new S3Page(List.of(), Map.of());
        }
    }

    /** Waits before the next attempt. Throws the failure if the server asks for a long pause. */
    static void pause(int attempt, IOException failure) throws IOException {
        Duration asked = RetryAfter.of(failure);
        if (asked.compareTo(MAX_PAUSE) > 0) throw failure;
        long ownNanos = PAUSES.pauseNanos(attempt, ThreadLocalRandom.current().nextDouble());
        try {
            Thread.sleep(Duration.ofNanos(Math.max(ownNanos, asked.toNanos())));
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("it was interrupted");
        }
    }

    /** How far the server's clock is ahead, if that may be why it refuses a signature. */
    private static Optional<Duration> clockError(HttpHeaders headers) {
        try {
            return headers.firstValue("Date")
                    .map(date -> Duration.between(Instant.now(), date(date)))
                    .filter(error -> error.abs().compareTo(MAX_CLOCK_ERROR) > 0);
        } catch (DateTimeParseException unknown) {
            return Optional.empty();
        }
    }

    static Instant date(String header) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from);
    }
}
