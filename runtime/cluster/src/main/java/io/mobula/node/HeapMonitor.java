package io.mobula.node;

import io.mobula.output.ProcessStreams;
import io.mobula.output.Std;
import io.mobula.system.Threads;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.Comparator;
import java.util.Optional;

/**
 * Measures the allocations of each body in an executor, and halts the process when its heap is exhausted.
 * An OutOfMemoryError in a body fails only that body, but in any other thread it leaves the process in an unknown state.
 */
final class HeapMonitor implements Thread.UncaughtExceptionHandler {
    /** The exit code that HotSpot uses with ExitOnOutOfMemoryError. */
    static final int EXIT_CODE = 3;

    private static final long CHECK_INTERVAL_MILLIS = 250;

    private final RunningBodies bodies;
    private final Optional<MemoryPoolMXBean> pool = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isCollectionUsageThresholdSupported())
            .max(Comparator.comparingLong(pool -> pool.getUsage().getMax()));

    private final Thread watch = Threads.daemon("mobula-memory-watch").unstarted(this::run);

    private HeapPressure pressure = HeapPressure.NONE;
    private long collectedMillis;

    private HeapMonitor(RunningBodies bodies) {
        this.bodies = bodies;
    }

    static HeapMonitor start(RunningBodies bodies) {
        var monitor = new HeapMonitor(bodies);
        Thread.setDefaultUncaughtExceptionHandler(monitor);
        monitor.watch.start();
        return monitor;
    }

    @Override
    public void uncaughtException(Thread thread, Throwable error) {
        if (error instanceof OutOfMemoryError) {
            bodies.ranOutOfMemory();
            end();
        }
        var stack = new StringWriter();
        error.printStackTrace(new PrintWriter(stack, true));
        // the text that Java prints for a thread without a handler
        ProcessStreams.print(Std.ERR, "Exception in thread \"" + thread.getName() + "\" " + stack);
    }

    void close() {
        watch.interrupt();
        if (equals(Thread.getDefaultUncaughtExceptionHandler())) Thread.setDefaultUncaughtExceptionHandler(null);
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(CHECK_INTERVAL_MILLIS);
                bodies.measure();
                check();
                if (pressure.isHopeless()) end();
            }
        } catch (InterruptedException ended) {
            // The job has ended.
        }
    }

    private void check() {
        if (pool.isEmpty()) return;
        long now = 0;
        for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans())
            now += collector.getCollectionTime();
        double collecting = (now - collectedMillis) / (double) CHECK_INTERVAL_MILLIS;
        collectedMillis = now;
        MemoryUsage left = pool.get().getCollectionUsage();
        if (left != null && left.getMax() > 0) pressure = pressure.after(left.getUsed(), left.getMax(), collecting);
    }

    /** Ends the process without shutdown hooks, because any code may fail without memory. The node then reads which tasks ran. */
    private static void end() {
        Runtime.getRuntime().halt(EXIT_CODE);
    }
}
