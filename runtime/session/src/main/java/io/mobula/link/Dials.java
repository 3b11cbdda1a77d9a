package io.mobula.link;

import io.mobula.core.id.ProcessId;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Runs one dial at a time for each peer. A request during a dial is remembered, because it may report that the
 * connection of this very dial has already broken.
 *
 * <p>Thread safety: any thread.
 */
final class Dials {
    private final Executor threads;
    private final Set<ProcessId> running = new HashSet<>();
    private final Set<ProcessId> requestedAgain = new HashSet<>();

    Dials(Executor threads) {
        this.threads = threads;
    }

    void request(ProcessId peer, Runnable dial, BooleanSupplier isConnected) {
        if (!begin(peer)) return;
        threads.execute(() -> {
            try {
                dial.run();
            } finally {
                if (end(peer) && !isConnected.getAsBoolean()) request(peer, dial, isConnected);
            }
        });
    }

    private synchronized boolean begin(ProcessId peer) {
        if (running.add(peer)) return true;
        requestedAgain.add(peer);
        return false;
    }

    /** Returns whether a request has arrived meanwhile. */
    private synchronized boolean end(ProcessId peer) {
        running.remove(peer);
        return requestedAgain.remove(peer);
    }
}
