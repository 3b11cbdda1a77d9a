package io.mobula.node;

import io.mobula.config.ExecutorConfig;
import io.mobula.system.LazyLogger;
import io.mobula.system.Threads;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;

/** Kills stalled executors, whose tasks would otherwise never end. */
final class StallGuard implements AutoCloseable {
    private static final Logger LOG = LazyLogger.of(StallGuard.class);

    private final Supplier<List<ExecutorProcess>> processes;
    private final ScheduledExecutorService thread = Threads.scheduler("mobula-stall-guard");

    /** The activity of each executor. Only the guard's thread uses it. */
    private Map<ExecutorProcess, StallTracker> seen = Map.of();

    StallGuard(ExecutorConfig settings, Supplier<List<ExecutorProcess>> processes) {
        this.processes = processes;
        if (isDebugged(settings)) return;
        Duration every = StallTracker.CHECK_INTERVAL;
        var _ = thread.scheduleWithFixedDelay(this::check, every.toMillis(), every.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Whether executors run with a debugger. A debugger may suspend a process for any length of time. */
    private static boolean isDebugged(ExecutorConfig settings) {
        return settings.flags().stream().anyMatch(flag -> flag.contains("jdwp"));
    }

    private void check() {
        try {
            var now = new HashMap<ExecutorProcess, StallTracker>();
            for (ExecutorProcess process : processes.get()) {
                StallTracker before = seen.get(process);
                long nanos = System.nanoTime();
                StallTracker after = before == null
                        ? StallTracker.first(process.sample(Optional.empty()), nanos)
                        : before.after(process.sample(Optional.of(before.sample())), nanos);
                now.put(process, after);
                if (after.isTooLong() && process.killed().isEmpty())
                    process.kill(new ExecutorProcess.Killed(
                            ExitBlame.Reason.STALLED,
                            "it showed no activity for " + StallTracker.LIMIT.toSeconds()
                                    + " s, perhaps because a signal suspended it"));
            }
            seen = now;
        } catch (RuntimeException e) {
            LOG.warn("Could not check executors for stalls; trying again", e);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
