package io.mobula.cli.cluster;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Notices SIGTERM and Ctrl-C, and then keeps the JVM alive until it is closed, so that a command can clean up. */
public final class StopSignal implements AutoCloseable {
    private final CountDownLatch received = new CountDownLatch(1);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    public StopSignal() {
        this(() -> {});
    }

    /** @param action runs on another thread when the signal comes */
    StopSignal(Runnable action) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> receive(action), "stop-signal"));
    }

    private void receive(Runnable action) {
        received.countDown();
        action.run();
        closed.join();
    }

    public boolean hasCome() {
        return received.getCount() == 0;
    }

    public boolean comesWithin(Duration time) throws InterruptedException {
        return received.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
