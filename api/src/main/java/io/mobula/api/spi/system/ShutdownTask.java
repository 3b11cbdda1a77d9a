package io.mobula.api.spi.system;

import java.time.Duration;

/**
 * Work that runs if the program ends before this object is closed: by Ctrl-C, {@code kill} or {@code System.exit}.
 *
 * <p>The work may use standard output and files. It runs at the same time as all other shutdown hooks, so it must not
 * need anything that they close. The program waits for it before it ends, but no longer than {@code atMost}.
 *
 * <p>Thread safety: {@link #close} may be called from any thread.
 */
public final class ShutdownTask implements AutoCloseable {
    private final Thread hook;

    private ShutdownTask(Thread hook) {
        this.hook = hook;
    }

    public static ShutdownTask register(String name, Duration atMost, Runnable work) {
        ShutdownTask task = new ShutdownTask(new Thread(() -> run(name, atMost, work), name + "-hook"));
        try {
            Runtime.getRuntime().addShutdownHook(task.hook);
        } catch (IllegalStateException alreadyEnding) {
            // The program ends before it has started anything that could be lost.
        }
        return task;
    }

    /** Runs the work in a thread of its own, because the JVM waits for a shutdown hook without any limit. */
    private static void run(String name, Duration atMost, Runnable work) {
        Thread worker = Thread.ofPlatform()
                .inheritInheritableThreadLocals(false)
                .name(name)
                .daemon()
                .start(work);
        try {
            worker.join(atMost);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Cancels the work: the program has reached a point where its end loses nothing. */
    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException alreadyEnding) {
            // The hook runs already, or has done so.
        }
    }
}
