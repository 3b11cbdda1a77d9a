package io.mobula.serve.routing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.ObjectStream;
import io.mobula.api.error.GetTimeoutException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Chunks;
import io.mobula.serve.http.Request;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.http.StreamHead;
import io.mobula.serve.replica.Failures;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Passes the elements of a replica's stream to an HTTP client, on a thread of its own. It takes the next element only when the client has room for it, so a slow client slows down the route.
 *
 * <p>Until the first element, the request is like any other: it can be repeated, or get an error status. A later failure is the last element, and the connection is closed before the end of the answer.
 */
public final class StreamRelay implements Relay {
    private static final ThreadFactory THREADS = SubmitLimit.exempt(
            Thread.ofVirtual().name("mobula-serve-stream-", 0).factory());

    /** The result of a call whose answer was streamed. The exchange ignores it. */
    private static final Answer STREAMED = Answer.empty(200);

    /** The longest silence in a stream of events. Proxies commonly close a connection after 60 s without data. */
    public static final Duration HEARTBEAT = Duration.ofSeconds(15);

    /** Clients of server-sent events skip a line that begins with a colon. */
    private static final String COMMENT = ":\n\n";

    /** How elements are separated. */
    public enum Format {
        EVENTS("text/event-stream", "data: ", "event: error\ndata: ", "\n\n"),
        LINES("application/x-ndjson", "", "", "\n");

        private final String contentType;
        private final String beforeElement;
        private final String beforeError;
        private final String after;

        Format(String contentType, String beforeElement, String beforeError, String after) {
            this.contentType = contentType;
            this.beforeElement = beforeElement;
            this.beforeError = beforeError;
            this.after = after;
        }

        public static Format wantedBy(Request request) {
            boolean events = request.headers().getAll("Accept").stream()
                    .anyMatch(types -> types.toLowerCase(Locale.ROOT).contains(EVENTS.contentType));
            return events ? EVENTS : LINES;
        }

        private byte[] frame(String before, byte[] json) {
            return ByteBuffer.allocate(before.length() + json.length + after.length())
                    .put(before.getBytes(UTF_8))
                    .put(json)
                    .put(after.getBytes(UTF_8))
                    .array();
        }
    }

    private final RouteRequest request;
    private final Format format;
    private final Duration timeout;
    private final Duration heartbeat;
    private final Function<Answer, Chunks> client;

    /** Null until the first element has come. */
    private volatile @Nullable Chunks chunks;

    private volatile boolean cancelled;

    /** Present if the elements are the parts of one body that is not JSON. Such a body has no room for errors or comments. */
    private volatile Optional<String> mediaType = Optional.empty();

    /**
     * @param timeout the longest pause between two elements
     * @param heartbeat the pause after which a stream of events gets a comment
     * @param client begins the answer with this head
     */
    public StreamRelay(
            RouteRequest request,
            Format format,
            Duration timeout,
            Duration heartbeat,
            Function<Answer, Chunks> client) {
        this.heartbeat = heartbeat;
        this.request = request;
        this.format = format;
        this.timeout = timeout;
        this.client = client;
    }

    public RouteRequest request() {
        return request;
    }

    @Override
    public boolean hasBegun() {
        return chunks != null;
    }

    @Override
    public StreamRelay withoutClient() {
        return new StreamRelay(request, format, timeout, heartbeat, _ -> Chunks.DROPPED);
    }

    /** Relays the stream of one call. Its result is the {@link Answer} for the client. */
    public CompletableFuture<Answer> start(ObjectStream<Object> elements) {
        var result = new CompletableFuture<Answer>();
        THREADS.newThread(() -> {
                    try {
                        result.complete(relay(elements));
                    } catch (RuntimeException | Error beforeFirst) {
                        result.completeExceptionally(beforeFirst);
                    }
                })
                .start();
        return result;
    }

    /** Ends the relay of this stream, because its answer is no longer needed. */
    public void cancel(ObjectStream<Object> elements) {
        cancelled = true;
        elements.close();
    }

    private Answer relay(ObjectStream<Object> elements) {
        try (elements) {
            Iterator<Object> untilCancelled = elements.iterator();
            Optional<Object> first = untilCancelled.hasNext() ? Optional.of(untilCancelled.next()) : Optional.empty();
            Answer head = new Answer(200, format.contentType, List.of(), new byte[0]);
            if (first.orElse(null) instanceof StreamHead(Answer chosen, boolean isWhole)) {
                if (isWhole) return chosen;
                head = chosen;
                mediaType = chosen.header("content-type");
            } else if (first.orElse(null) instanceof Answer given) {
                if (given.status() != 200) return given;
                mediaType = Optional.of(given.contentType());
            }
            if (head.header("content-type").isEmpty()
                    && head.header("cache-control").isEmpty()) head = head.with("cache-control", "no-cache");
            Chunks out = client.apply(
                    new Answer(head.status(), mediaType.orElse(format.contentType), head.headers(), head.body()));
            chunks = out;
            try {
                if (copy(first, elements, out)) out.end();
            } catch (IOException clientLeft) {
                return STREAMED;
            } finally {
                out.abort();
            }
            return STREAMED;
        }
    }

    /** Returns whether the answer is complete. */
    private boolean copy(Optional<Object> first, ObjectStream<Object> rest, Chunks out) throws IOException {
        for (Optional<Object> next = first; next.isPresent(); next = next(rest, out)) {
            switch (next.get()) {
                case StreamHead _ -> out.write(new byte[0]); // sends the head without waiting for an element
                case Answer media when media.status() == 200 -> out.write(media.body());
                case Answer failure -> {
                    if (mediaType.isEmpty()) out.write(format.frame(format.beforeError, failure.body()));
                    return false;
                }
                case byte[] raw when mediaType.isPresent() -> out.write(raw);
                case Object json -> out.write(format.frame(format.beforeElement, (byte[]) json));
            }
        }
        return !cancelled;
    }

    private Optional<Object> next(ObjectStream<Object> elements, Chunks out) throws IOException {
        try {
            boolean hasComments = format == Format.EVENTS && mediaType.isEmpty();
            Duration left = timeout;
            for (; hasComments && left.compareTo(heartbeat) > 0; left = left.minus(heartbeat)) {
                try {
                    return elements.next(heartbeat);
                } catch (GetTimeoutException quiet) {
                    out.write(COMMENT.getBytes(UTF_8));
                }
            }
            return elements.next(left);
        } catch (GetTimeoutException late) {
            return Optional.of(Answer.error(
                    504,
                    "The next element did not come within " + timeout.toMillis()
                            + " ms, the timeout of the deployment"));
        } catch (MobulaException lost) {
            return Optional.of(Failures.logged(503, "The answer broke off", "A stream", lost));
        }
    }
}
