package io.mobula.core.place;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.NodeOffer;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import io.mobula.core.task.PrecedenceQueue;
import io.mobula.core.waiting.QueuedTasks;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The tasks of one shape that wait for a host, and the hosts as seen for this shape. */
final class ShapeQueue {
    private static final Window[] NONE = {};

    final Shape shape;
    final PrecedenceQueue<OwnedTask> tasks = new PrecedenceQueue<>(task -> task.options.precedence());
    /** Time since which no living or offered node can run the shape; {@link Long#MAX_VALUE} while one can. */
    long infeasibleSinceNanos = Long.MAX_VALUE;

    /** One window for each host, in the owner's order; empty for tasks in a bundle. */
    Window[] windows = NONE;
    /** Value of the placer's change counter when {@link #windows} was created. */
    int viewed = -1;

    /** Nodes without an executor that could take these tasks, the best first. */
    List<Window> candidates = List.of();

    /** Value of the change counter of {@link UnstartedHosts} when {@link #candidates} was created. */
    int candidatesOf = -1;
    /** Index of the window that was chosen last, if the shape is spread over the hosts. */
    int last = -1;

    /** Number of tasks that hosts have run and answered. Returned tasks do not count. */
    long answered;
    /** Name and job of the task that was queued last, for messages. */
    String latestName = "";

    @Nullable
    ProcessId latestJob;

    /** True if the job or group has ended. The queue is deleted when the last push is answered. */
    boolean over;

    /** Tasks that have ended but may still be in {@link #tasks}. */
    private final HashSet<OwnedTask> withdrawn = new HashSet<>();

    ShapeQueue(Shape shape) {
        this.shape = shape;
    }

    /** Removes a task that has ended. Many often end together, so they are collected and removed in one pass. */
    void withdraw(OwnedTask task) {
        withdrawn.add(task);
        if (2 * withdrawn.size() > tasks.size()) sweep();
    }

    boolean fitsAny(List<NodeOffer> offers) {
        return offers.stream().anyMatch(offer -> shape.demand().fitsIn(shape.allowed(offer.capacity())));
    }

    void sweep() {
        if (withdrawn.isEmpty()) return;
        tasks.removeAll(withdrawn);
        withdrawn.clear();
    }

    /** The tasks that wait here or that these hosts have accepted; empty if there are none. */
    Optional<QueuedTasks> unended(Collection<Host> hosts) {
        sweep();
        int accepted = 0;
        var at = new HashSet<ProcessId>();
        for (Host host : hosts) {
            Window window = host.existingWindow(shape.number());
            if (window == null || window.open == 0) continue;
            accepted += window.open;
            at.add(host.node.process());
        }
        ProcessId job = latestJob;
        if (job == null || (accepted == 0 && tasks.isEmpty())) return Optional.empty();
        return Optional.of(new QueuedTasks(
                shape.number(), job, latestName, shape.demand(), shape.bundle(), tasks.size(), accepted, answered, at));
    }
}
