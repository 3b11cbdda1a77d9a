package io.mobula.serve.http;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/** Sends the answer to one request. */
public interface Exchange {
    /** Answers the request, from any thread. Has no effect if it is already answered or the client has disconnected. */
    void answer(Answer answer);

    /** The executor on which {@link #answer} needs no change of threads. Its tasks must not block. */
    default Executor writer() {
        return ForkJoinPool.commonPool();
    }

    /** Begins an answer whose body follows in parts, from any thread. It gets the status, the media type and the headers of the head. */
    Chunks stream(Answer head);

    /** Answers a request for a WebSocket with this head, whose status is 101. */
    default Tunnel tunnel(Answer head) {
        throw new UnsupportedOperationException("Only a connection of HTTP/1.1 can become a WebSocket");
    }

    /** @param address the IP address at the other end of the connection */
    record Client(String address, boolean hasTls) {}

    /** Empty if the request has not come over a connection. */
    default Optional<Client> client() {
        return Optional.empty();
    }

    /**
     * Sets an action to run if the client disconnects before it has its whole answer. If it already has, the action runs at once.
     *
     * @param action must not block
     */
    void onGone(Runnable action);
}
