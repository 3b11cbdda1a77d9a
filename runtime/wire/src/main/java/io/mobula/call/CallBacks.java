package io.mobula.call;

import io.mobula.core.id.ProcessId;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Gives a node connections to drivers, which listen at no address: it asks the driver to call back (ATT-8).
 *
 * <p>Thread safety: any thread. At most {@link Listener#MAX_HANDSHAKES} threads for each socket wait here.
 */
public final class CallBacks {
    /** Passes a request for one call back to a driver. */
    @FunctionalInterface
    public interface Caller {
        /** Returns at once, and gives up when the call is no longer wanted. */
        void ask(ProcessId driver, BooleanSupplier wanted);
    }

    private record Waiter(ProcessId driver, CompletableFuture<Conduit> connection) {}

    private final Caller caller;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();

    public CallBacks(Caller caller) {
        this.caller = caller;
    }

    /** Blocks until the driver has called back. The caller closes the connection. */
    Conduit await(ProcessId driver, Duration timeout) throws IOException {
        var waiter = new Waiter(driver, new CompletableFuture<>());
        waiters.add(waiter);
        try {
            caller.ask(driver, () -> !waiter.connection().isDone());
            return waiter.connection()
                    .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException _) {
            throw new SocketTimeoutException("that program did not call back within " + timeout.toMillis() + " ms");
        } finally {
            waiters.remove(waiter);
        }
    }

    /** Gives the connection to the thread that has waited longest for this driver. Closes it if none waits. */
    void arrived(ProcessId driver, Conduit connection) throws IOException {
        for (Waiter waiter : waiters)
            if (waiter.driver().equals(driver) && waiter.connection().complete(connection)) return;
        connection.close();
    }
}
