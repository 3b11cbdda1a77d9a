package io.mobula.session.value;

import io.mobula.core.host.HostedTask;
import io.mobula.system.LazyLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;

/** Actions that wait until the record of a hosted task is removed. Thread safety: any thread. */
final class AfterResults {
    private static final Logger LOG = LazyLogger.of(AfterResults.class);

    private final ConcurrentHashMap<HostedTask, List<Runnable>> actions = new ConcurrentHashMap<>();

    void add(HostedTask task, Runnable action) {
        actions.compute(task, (_, earlier) -> {
            List<Runnable> all = earlier == null ? new ArrayList<>(2) : earlier;
            all.add(action);
            return all;
        });
    }

    /** Runs the task's actions in their order. One that fails does not stop the others. */
    void run(HostedTask task) {
        List<Runnable> due = actions.isEmpty() ? null : actions.remove(task);
        if (due == null) return;
        for (Runnable action : due) {
            try {
                action.run();
            } catch (RuntimeException failure) {
                LOG.warn("An action after the result of {} failed", task, failure);
            }
        }
    }
}
