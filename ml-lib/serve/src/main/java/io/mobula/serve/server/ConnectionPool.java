package io.mobula.serve.server;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/** The idle connections to one server: at most as many as requests have run at the same time. Thread safety: any thread. */
final class ConnectionPool {
    /** Below the time after which servers close an idle connection: 2 s for gunicorn, 5 s for uvicorn and llama.cpp. */
    private static final Duration MAX_IDLE = Duration.ofSeconds(1);

    /** The most recently used first. */
    private final Deque<ServerConnection> idle = new ConcurrentLinkedDeque<>();

    Optional<ServerConnection> take() {
        for (ServerConnection next = idle.poll(); next != null; next = idle.poll()) {
            if (!next.isIdleFor(MAX_IDLE) && next.isQuiet()) return Optional.of(next);
            next.close();
        }
        return Optional.empty();
    }

    /** Keeps the connection if it can carry another request, and otherwise closes it. */
    void giveBack(ServerConnection connection) {
        if (connection.rest()) idle.push(connection);
        else connection.close();
    }

    /** Some servers spend a thread on each open connection. */
    void closeOld() {
        for (ServerConnection each : List.copyOf(idle)) if (each.isIdleFor(MAX_IDLE) && idle.remove(each)) each.close();
    }

    void closeAll() {
        for (ServerConnection next = idle.poll(); next != null; next = idle.poll()) next.close();
    }
}
