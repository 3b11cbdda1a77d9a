package io.mobula.spring;

import io.mobula.api.Mobula;
import io.mobula.api.spi.Providers;
import java.time.Duration;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.context.SmartLifecycle;

/** Lets the application's tasks finish before Spring destroys the beans that handle their results. */
final class ShutdownWait implements SmartLifecycle {
    private static final Log LOG = LogFactory.getLog(ShutdownWait.class);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    /** Lower phases stop later. Web servers, listeners and schedulers, which submit tasks, have 0 or more. */
    private static final int PHASE = -1;

    private final Mobula mobula;
    private final Duration timeout;
    private volatile boolean running;

    ShutdownWait(Mobula mobula, Duration timeout) {
        this.mobula = mobula;
        this.timeout = timeout;
    }

    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        long unfinished = unfinishedTasks();
        if (unfinished == 0) return;
        LOG.info("Waiting up to %d ms (mobula.shutdown-timeout) for unfinished tasks: %d"
                .formatted(timeout.toMillis(), unfinished));
        long startNanos = System.nanoTime();
        try {
            while (unfinishedTasks() > 0
                    && timeout.minusNanos(System.nanoTime() - startNanos).isPositive()) Thread.sleep(POLL_INTERVAL);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private long unfinishedTasks() {
        return Providers.get().unfinishedTasks(mobula);
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Spring pauses the contexts of tests between their uses, and that ends no session. */
    @Override
    public boolean isPauseable() {
        return false;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
