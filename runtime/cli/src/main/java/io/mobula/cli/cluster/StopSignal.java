package io.mobula.cli.cluster;

import io.mobula.cli.text.Console;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Notices SIGTERM and Ctrl-C, and then keeps the JVM alive until it is closed, so that a command can clean up. */
public final class StopSignal implements AutoCloseable {
    private final CountDownLatch received = new CountDownLatch(1);
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    public StopSignal() {
        onSignal(closed::join);
    }

    /** The signal also stops the supervisor's nodes. The JVM waits for them only for a limited time. */
    StopSignal(Supervisor supervisor, Console console) {
        onSignal(() -> {
            supervisor.requestStop();
            long limitMillis = 2 * Supervisor.STOP_GRACE.toMillis();
            boolean inTime = closed.completeOnTimeout(false, limitMillis, TimeUnit.MILLISECONDS)
                    .join();
            if (!inTime) console.line("  Some nodes did not stop in time");
        });
    }

    private void onSignal(Runnable action) {
        Runnable hook = () -> {
            received.countDown();
            action.run();
        };
        Runtime.getRuntime().addShutdownHook(new Thread(hook, "stop-signal"));
    }

    public boolean hasCome() {
        return received.getCount() == 0;
    }

    public boolean comesWithin(Duration time) throws InterruptedException {
        return received.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        closed.complete(true);
    }
}
