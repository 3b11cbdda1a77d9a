package io.mobula.call;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The thread of a dialed session. It ends when the connection is parked, and a new one takes its place afterwards.
 *
 * <p>Thread safety: any thread.
 */
final class BackgroundThread {
    private static final Logger LOG = LazyLogger.of(BackgroundThread.class);

    private final String name;
    private final Runnable work;
    private volatile @Nullable Thread thread;
    private volatile boolean missing;
    private boolean interruptible; // guarded by this

    BackgroundThread(String name, Runnable work) {
        this.name = name;
        this.work = work;
    }

    void start() {
        Thread fresh = Threads.daemon(name).unstarted(work);
        thread = fresh;
        fresh.start();
    }

    /** Like {@link #start}, but a failure is left to {@link #retryStart}. */
    void restart() {
        missing = false;
        try {
            start();
        } catch (OutOfMemoryError e) {
            missing = true;
            LOG.error("Could not start the thread {}", name, e);
        }
    }

    void retryStart() {
        if (missing) restart();
    }

    /** The latest thread; null before the first start. */
    @Nullable
    Thread thread() {
        return thread;
    }

    void wake() {
        LockSupport.unpark(thread);
    }

    /** Called by the thread itself around a dial. At any other time an interrupt would close the connection. */
    synchronized void setInterruptible(boolean now) {
        interruptible = now;
        if (!now) Thread.interrupted();
    }

    /** Wakes the thread, and ends its dial. */
    synchronized void stop() {
        wake();
        Thread present = thread;
        if (interruptible && present != null) present.interrupt();
    }
}
