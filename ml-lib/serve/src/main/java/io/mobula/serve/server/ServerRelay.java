package io.mobula.serve.server;

import io.mobula.api.ObjectStream;
import io.mobula.api.error.GetTimeoutException;
import io.mobula.api.error.MobulaException;
import io.mobula.api.spi.Providers;
import io.mobula.api.spi.SubmitLimit;
import io.mobula.serve.http.Answer;
import io.mobula.serve.http.Chunks;
import io.mobula.serve.http.Exchange;
import io.mobula.serve.http.RouteKey;
import io.mobula.serve.http.RouteRequest;
import io.mobula.serve.http.StreamHead;
import io.mobula.serve.http.Tunnel;
import io.mobula.serve.openai.OpenAiErrors;
import io.mobula.serve.replica.Failures;
import io.mobula.serve.routing.Relay;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadFactory;
import java.util.function.Predicate;

/**
 * Passes the answer of a server from its replica to the client. An answer in parts gets a thread of its own, which takes the next part only when the client has room for it.
 *
 * <p>Until the head of the answer has come, the request can be repeated or get an error status. After a later failure, the connection is closed before the end of the answer.
 */
public final class ServerRelay implements Relay {
    private static final ThreadFactory THREADS =
            SubmitLimit.exempt(Thread.ofVirtual().name("mobula-serve-relay-", 0).factory());

    private static final String EVENTS = "text/event-stream";
    private static final Answer CANCELLED = Answer.error(499, "The request was cancelled");
    private static final int MAX_COLLECTED_BYTES = 16 << 20;

    private final Forwarding how;
    private final RouteRequest request;
    private final Duration timeout;

    /** Empty for the request of a shadow, and for a submitted one. */
    private final Optional<Exchange> client;

    private final boolean collects;

    private volatile boolean begun;
    private volatile boolean cancelled;

    /** @param timeout the longest pause within an answer. A WebSocket may be silent for longer */
    ServerRelay(Forwarding how, RouteRequest request, Duration timeout, Optional<Exchange> client, boolean collects) {
        this.how = how;
        this.request = request;
        this.timeout = timeout;
        this.client = client;
        this.collects = collects;
    }

    /** A relay whose result is the whole answer. No client sees a part of it, so its request can be repeated until its end. */
    public static ServerRelay collecting(RouteKey route, RouteRequest request, Duration timeout) {
        return new ServerRelay(Forwarding.of(route), request, timeout, Optional.empty(), true);
    }

    static boolean hasEvents(String contentType) {
        return contentType.regionMatches(true, 0, EVENTS, 0, EVENTS.length());
    }

    public Forwarding how() {
        return how;
    }

    public RouteRequest request() {
        return request;
    }

    public Duration timeout() {
        return timeout;
    }

    @Override
    public boolean hasBegun() {
        return begun;
    }

    @Override
    public Relay withoutClient() {
        return new ServerRelay(how, request, timeout, Optional.empty(), false);
    }

    /**
     * Relays the stream of one call. Its result is the answer for the client, which is ignored if it has streamed.
     *
     * @param toSocket sends the bytes of a WebSocket's client to the replica, blocks until the server has them, and returns whether it is still open
     */
    public CompletableFuture<Answer> start(ObjectStream<Object> elements, Predicate<byte[]> toSocket) {
        var result = new CompletableFuture<Answer>();
        Executor writer = client.map(Exchange::writer).orElse(ForkJoinPool.commonPool());
        var _ = Providers.get().first(elements, writer).whenComplete((first, failure) -> {
            Runnable rest = () -> {
                try (elements) {
                    if (failure != null) result.completeExceptionally(failure);
                    else result.complete(relay(first.orElse(CANCELLED), elements, toSocket));
                } catch (RuntimeException | Error beforeHead) {
                    result.completeExceptionally(beforeHead);
                }
            };
            if (failure == null && first.orElse(CANCELLED) instanceof Answer) rest.run();
            else THREADS.newThread(rest).start();
        });
        return result;
    }

    /** Ends the relay of this stream, because its answer is no longer needed. */
    public void cancel(ObjectStream<Object> elements) {
        cancelled = true;
        elements.close();
    }

    private Answer relay(Object first, ObjectStream<Object> elements, Predicate<byte[]> toSocket) {
        if (first instanceof Answer whole) return whole;
        Answer head = ((StreamHead) first).answer();
        if (collects) return collect(head, elements.iterator());
        begun = true;
        if (head.status() != 101) copy(head, elements);
        else if (client.isPresent()) copyBothWays(client.get().tunnel(head), elements, toSocket);
        return new Answer(head.status(), head.contentType(), List.of(), new byte[0]);
    }

    private Answer collect(Answer head, Iterator<Object> parts) {
        var body = new ByteArrayOutputStream();
        while (parts.hasNext()) {
            Object part = parts.next();
            if (part instanceof Answer failure) return failure;
            body.writeBytes((byte[]) part);
            if (body.size() > MAX_COLLECTED_BYTES)
                return Answer.error(
                        502,
                        "The server's answer has more than " + (MAX_COLLECTED_BYTES >> 20)
                                + " MiB, the limit for a submitted request. Send it without Prefer: respond-async");
        }
        if (cancelled) return CANCELLED;
        // The listener writes these two headers for a whole answer.
        List<Answer.Header> headers = head.headers().stream()
                .filter(header -> !header.name().matches("(?i)content-(length|type)"))
                .toList();
        return new Answer(head.status(), head.contentType(), headers, body.toByteArray());
    }

    private void copy(Answer head, ObjectStream<Object> elements) {
        Chunks out = client.map(exchange -> exchange.stream(head)).orElse(Chunks.DROPPED);
        boolean takesErrorEvent = how == Forwarding.OPENAI && hasEvents(head.contentType());
        try {
            byte[] part = {};
            for (Optional<Object> next = Optional.of(part); next.isPresent(); next = next(elements)) {
                if (next.get() instanceof Answer failure) {
                    if (takesErrorEvent && endsEvent(part)) out.write(OpenAiErrors.event(failure));
                    return;
                }
                part = (byte[]) next.get();
                out.write(part);
            }
            if (!cancelled) out.end();
        } catch (IOException clientLeft) {
            // Closing the stream tells the server.
        } finally {
            out.abort();
        }
    }

    private static boolean endsEvent(byte[] part) {
        int lineEnds = 0;
        for (int i = part.length - 1; i >= 0 && (part[i] == '\n' || part[i] == '\r'); i--)
            if (part[i] == '\n') lineEnds++;
        return part.length == 0 || lineEnds > 1;
    }

    private Optional<Object> next(ObjectStream<Object> elements) {
        try {
            return elements.next(timeout);
        } catch (GetTimeoutException late) {
            return Optional.of(Answer.error(
                    504, "The answer paused for " + timeout.toMillis() + " ms, the timeout of the deployment"));
        } catch (MobulaException lost) {
            return Optional.of(Failures.logged(503, "The answer broke off", "A stream", lost));
        }
    }

    private static void copyBothWays(Tunnel tunnel, ObjectStream<Object> elements, Predicate<byte[]> toSocket) {
        Chunks out = tunnel.toClient();
        THREADS.newThread(() -> {
                    try {
                        // After the server has closed, its last frames must still reach the client.
                        boolean isOpen = true;
                        for (Optional<byte[]> next = tunnel.read(); next.isPresent(); next = tunnel.read())
                            isOpen = isOpen && toSocket.test(next.get());
                    } catch (InterruptedException | MobulaException lost) {
                        // Both sides see the end of their connections.
                    } finally {
                        elements.close();
                        out.abort();
                    }
                })
                .start();
        try {
            out.write(new byte[0]);
            for (Object element : elements) if (element instanceof byte[] bytes) out.write(bytes);
        } catch (IOException | MobulaException broken) {
            // The same.
        } finally {
            out.abort();
        }
    }
}
