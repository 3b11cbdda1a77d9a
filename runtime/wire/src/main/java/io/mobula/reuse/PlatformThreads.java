package io.mobula.reuse;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The platform threads that ran at one moment. */
public record PlatformThreads(Set<Long> ids) {
    /** The JDK starts such threads on demand. One that works for a program keeps its class loader in use. */
    private static final Set<String> JDK_CLASSES = Set.of(
            "jdk.internal.misc.InnocuousThread",
            "jdk.internal.misc.CarrierThread",
            "java.util.concurrent.DelayScheduler");

    static PlatformThreads now() {
        // Starts the JDK's timer thread, which keeps the context class loader of its first user.
        var _ = ForkJoinPool.commonPool().schedule(() -> {}, 0, TimeUnit.SECONDS);
        return new PlatformThreads(running().stream().map(Thread::threadId).collect(Collectors.toSet()));
    }

    /** Waits for the end of all newer threads but the caller's. Names one that still runs after this time. */
    Optional<String> awaitOthers(Duration patience) {
        long endNanos = System.nanoTime() + patience.toNanos();
        for (Thread thread : running()) {
            if (ids.contains(thread.threadId()) || thread.equals(Thread.currentThread()) || isShared(thread)) continue;
            try {
                if (thread.join(Duration.ofNanos(endNanos - System.nanoTime()))) continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return Optional.of("the thread " + thread.getName() + " still runs");
        }
        return Optional.empty();
    }

    private static boolean isShared(Thread thread) {
        return JDK_CLASSES.contains(thread.getClass().getName())
                || (thread instanceof ForkJoinWorkerThread worker
                        && worker.getPool().equals(ForkJoinPool.commonPool()))
                || thread.getName().startsWith("globalEventExecutor-") // Netty's; it ends after an idle second
                || thread.getName().equals("Attach Listener"); // serves jcmd
    }

    /** Unlike {@link Thread#getAllStackTraces}, this does not stop the threads. */
    public static List<Thread> running() {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) root = root.getParent();
        for (int room = 64; ; room *= 4) {
            var threads = new Thread[room];
            int count = root.enumerate(threads);
            if (count < room) return Arrays.asList(threads).subList(0, count);
        }
    }
}
