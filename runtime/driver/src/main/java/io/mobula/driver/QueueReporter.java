package io.mobula.driver;

import io.mobula.core.message.Demand;
import io.mobula.process.LocalProcess;
import io.mobula.system.Threads;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tells the driver's home how many of its tasks wait, for the autoscaler. The report is repeated each second while any
 * do, because the driver may have a new home.
 */
final class QueueReporter {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LocalProcess process;
    private final Consumer<Map<Demand, Integer>> home;
    private boolean someWaited;

    QueueReporter(LocalProcess process, Consumer<Map<Demand, Integer>> home) {
        this.process = process;
        this.home = home;
    }

    void start() {
        var _ = process.timers().after(PERIOD_NANOS, this::look);
    }

    private void look() {
        Map<Demand, Integer> waiting =
                process.openTasks() == 0 ? Map.of() : process.reports().waitingTasks();
        if (waiting.isEmpty() && !someWaited) {
            start();
            return;
        }
        someWaited = !waiting.isEmpty();
        // Sending may block, which the timer's thread must not.
        Threads.virtual("attach-report").start(() -> {
            try {
                home.accept(waiting);
            } finally {
                start();
            }
        });
    }
}
