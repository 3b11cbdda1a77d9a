package io.mobula.core.place;

import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * New executors that get no tasks until they say that they are ready.
 *
 * <p>The view lists an executor before it accepts connections and has loaded the job's code, which takes seconds on a busy machine. A task that was pushed there cannot be recalled meanwhile. So while
 * other hosts answer, the executor's node still counts as {@linkplain UnstartedHosts unstarted}.
 */
final class PreparingHosts {
    private record Preparing(ClusterView.Node executor, long overdueNanos) {}

    private final PlaceEffects out;
    private final TreeMap<ProcessId, Preparing> preparing = new TreeMap<>();
    private ClusterView latest = ClusterView.EMPTY;

    PreparingHosts(PlaceEffects out) {
        this.out = out;
    }

    /**
     * Asks new executors to prepare.
     *
     * @param needsPreparing selects among the executors that the view lists for the first time
     */
    void viewed(ClusterView view, Predicate<ProcessId> needsPreparing) {
        var before = new TreeMap<>(preparing);
        preparing.clear();
        for (ClusterView.Node host : view.nodes()) {
            Preparing known = before.get(host.process());
            if (known != null) preparing.put(host.process(), known);
            else if (needsPreparing.test(host.process()) && isNewExecutorOfJob(host)) ask(host);
        }
        latest = view;
    }

    private boolean isNewExecutorOfJob(ClusterView.Node host) {
        boolean ofBundle = host.capacity().amounts().isEmpty();
        return host.process().isExecutor() && !ofBundle && !latest.nodes().contains(host);
    }

    private void ask(ClusterView.Node executor) {
        long overdueNanos = out.shell().nowNanos() + UnstartedHosts.START_NANOS;
        preparing.put(executor.process(), new Preparing(executor, overdueNanos));
        out.shell().checkGraceAt(overdueNanos);
        out.prepare(executor.process());
    }

    /** Stops waiting for an executor. Returns whether that changes the {@link #view}. */
    boolean release(ProcessId executor) {
        return preparing.remove(executor) != null;
    }

    /** Stops waiting for the executors that are overdue. Returns whether there were any. */
    boolean releaseOverdue(long nowNanos) {
        return preparing.values().removeIf(one -> nowNanos - one.overdueNanos >= 0);
    }

    /** Removes a dead process, which only the next view would do. */
    void died(ProcessId process) {
        if (!process.isNode()) return;
        preparing.remove(process);
        List<ClusterView.Node> living = latest.nodes().stream()
                .filter(host -> !host.process().equals(process))
                .toList();
        latest = latest.withHosts(living, latest.starting());
    }

    /** The latest view, in which the nodes of preparing executors are still starting. */
    ClusterView view() {
        if (preparing.isEmpty()) return latest;
        List<ClusterView.Node> ready = latest.nodes().stream()
                .filter(host -> !preparing.containsKey(host.process()))
                .toList();
        var starting = new ArrayList<>(latest.starting());
        for (Preparing one : preparing.values())
            starting.add(one.executor.as(one.executor.process().node()));
        return latest.withHosts(ready, starting);
    }
}
