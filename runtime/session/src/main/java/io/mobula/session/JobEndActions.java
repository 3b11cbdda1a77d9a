package io.mobula.session;

import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Actions that run once when a job ends in this process. Thread safety: any thread. */
public final class JobEndActions {
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(2);

    private final Queue<Runnable> actions = new ConcurrentLinkedQueue<>();
    private volatile boolean ended;

    /** Adds an action. If the job has ended already, it runs at once. */
    public void add(Runnable action) {
        actions.add(action);
        if (ended && actions.remove(action)) action.run();
    }

    /** Runs the actions in their order. A second caller waits until the first has finished. */
    synchronized void run() {
        ended = true;
        for (Runnable action = actions.poll(); action != null; action = actions.poll()) {
            try {
                action.run();
            } catch (RuntimeException | LinkageError failure) {
                LazyLogger.of(JobEndActions.class).warn("An action at the end of the job failed", failure);
            }
        }
    }

    /** Runs the actions on another thread and waits only briefly, because a job's code must not block the runtime. */
    public void runWithShortWait() {
        ended = true;
        if (actions.isEmpty()) return;
        try {
            Threads.virtual("mobula-job-end").start(this::run).join(LONGEST_WAIT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
