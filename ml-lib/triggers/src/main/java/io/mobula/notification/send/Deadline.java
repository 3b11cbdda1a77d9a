package io.mobula.notification.send;

import io.mobula.run.host.Threads;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Closes a connection when its time is up. A timeout for each read would not stop a server that answers slowly. */
final class Deadline implements AutoCloseable {
    private final Duration limit;
    private final CompletableFuture<Boolean> expired = new CompletableFuture<>();

    Deadline(Duration limit, Closeable connection) {
        this.limit = limit;
        var _ = expired.completeOnTimeout(true, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenAcceptAsync(_ -> closeQuietly(connection), Threads::start);
    }

    /** The outcome of an attempt whose connection has failed. Throws the failure if this deadline is not its cause. */
    Receipt explain(IOException failure) throws IOException {
        if (!expired.getNow(false)) throw failure;
        return Receipt.failed("The server has not answered within " + limit.toSeconds() + " s");
    }

    private static void closeQuietly(Closeable connection) {
        try {
            connection.close();
        } catch (IOException _) {
            // The outcome of the attempt does not depend on it.
        }
    }

    /** Leaves the connection open. */
    void cancel() {
        expired.cancel(false);
    }

    /** Closes the connection now. */
    @Override
    public void close() {
        expired.complete(false);
    }
}
