package io.mobula.run.host;

import io.mobula.api.spi.SubmitLimit;
import io.mobula.api.spi.ThisProgram;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Starts the engine's threads. They are virtual, and never wait for the process's limit on submitted work. */
public final class Threads {
    private static final ThreadFactory FACTORY =
            SubmitLimit.exempt(Thread.ofVirtual().name("mobula-run").factory());

    private static final Set<Runnable> WAKE_UPS = ConcurrentHashMap.newKeySet();

    static {
        ThisProgram.resetAtEachEnd(() -> List.copyOf(WAKE_UPS).forEach(Runnable::run));
    }

    private Threads() {}

    public static void start(Runnable work) {
        FACTORY.newThread(work).start();
    }

    /** Sleeps, also if the thread is interrupted. The job's end cuts it short, so that no sleeping thread outlasts the job. */
    public static void pause(long millis) {
        var end = new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
        Runnable wakeUp = () -> end.complete(true);
        WAKE_UPS.add(wakeUp);
        end.join();
        WAKE_UPS.remove(wakeUp);
    }
}
