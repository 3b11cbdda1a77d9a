package io.mobula.core.place;

import io.mobula.core.control.ClusterView;
import io.mobula.core.id.ProcessId;
import io.mobula.core.owner.OwnedTask;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * The nodes that have no executor for this owner's job, and the decision which of them should start one.
 *
 * <p>As many nodes are asked at once as {@link HostChoice} would use if all had an executor. So a job with one task
 * uses one node, and a job with many tasks starts on all nodes together. A node that does not answer in time is
 * replaced by another, and may still become a host later.
 */
final class UnstartedHosts {
    /** How long a node may take to start an executor. An idle machine needs less than a second. */
    static final long START_NANOS = 15_000_000_000L;

    private final long order;
    private final PlaceEffects out;
    private TreeMap<ProcessId, Host> nodes = new TreeMap<>();

    /** The nodes that were asked, each with the time at which it becomes overdue. */
    private final TreeMap<ProcessId, Long> asked = new TreeMap<>();

    /** Counts the changes that outdate {@link ShapeQueue#candidates}. */
    private int changes;

    UnstartedHosts(long order, PlaceEffects out) {
        this.order = order;
        this.out = out;
    }

    void viewed(ClusterView view) {
        var present = new TreeMap<ProcessId, Host>();
        for (ClusterView.Node node : view.starting()) {
            Host host = nodes.containsKey(node.process()) ? nodes.get(node.process()) : new Host(node, node.capacity());
            host.draining = view.draining(node.process()).isPresent();
            present.put(node.process(), host);
        }
        nodes = present;
        asked.keySet().retainAll(present.keySet());
        changes++;
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    List<Host> all() {
        return List.copyOf(nodes.values());
    }

    boolean wasAsked(Host host) {
        return wasAsked(host.node.process());
    }

    boolean wasAsked(ProcessId node) {
        return asked.containsKey(node);
    }

    /** Whether one of these nodes could ever run the shape. */
    boolean anyFeasible(Shape shape) {
        return nodes.values().stream().anyMatch(host -> new Window(host, shape, host.left()).feasible);
    }

    /** Stops counting on a node. Returns whether that is a change. */
    boolean giveUp(ProcessId node) {
        Host host = nodes.get(node);
        if (host == null || host.outOfReach || !wasAsked(host)) return false;
        host.outOfReach = true;
        changes++;
        return true;
    }

    /** Stops counting on the nodes that are overdue. Returns whether there were any. */
    boolean giveUpOverdue(long nowNanos) {
        boolean any = false;
        for (var each : asked.entrySet()) if (nowNanos - each.getValue() >= 0) any |= giveUp(each.getKey());
        return any;
    }

    /**
     * Whether the task should wait, because one of these nodes is a better place than the chosen host. If so, asks
     * enough of the better nodes for the whole queue.
     *
     * @param hosts the windows of all hosts
     */
    boolean holdsBack(ShapeQueue queue, OwnedTask task, Window chosen, Window[] hosts) {
        List<Window> candidates = candidates(queue);
        if (candidates.isEmpty()) return false;
        int leastPreferences;
        if (!chosen.fits) leastPreferences = 0;
        else if (isSpread(queue) && allWereUsed(hosts) && HostChoice.bytesAt(task, chosen) == 0)
            leastPreferences = chosen.preferencesMet;
        else leastPreferences = chosen.preferencesMet + 1;
        if (candidates.getFirst().preferencesMet < leastPreferences) return false;
        ask(queue, queue.tasks.size(), leastPreferences);
        return true;
    }

    /** Asks for executors if the shape's tasks, waiting or sent, are more than the hosts should have. */
    void askForExcess(ShapeQueue queue, Window[] hosts) {
        long excess = queue.tasks.size();
        for (Window window : hosts) excess += window.excess();
        if (excess > 0) ask(queue, excess, 0);
    }

    /** Asks one more node, unless one is expected: a host has returned a task, perhaps because another job holds its resources. */
    void askForReturned(ShapeQueue queue) {
        if (!(queue.shape.target() instanceof Shape.InBundle)) ask(queue, 1, 0);
    }

    /** 1 if {@link #askForReturned} would ask a node, else 0. */
    int roomForReturned(ShapeQueue queue) {
        List<Window> candidates = candidates(queue);
        return !candidates.isEmpty() && candidates.stream().noneMatch(window -> wasAsked(window.host)) ? 1 : 0;
    }

    /** Asks further nodes until those that are expected suffice for this many tasks. */
    private void ask(ShapeQueue queue, long tasks, int leastPreferences) {
        ProcessId job = queue.latestJob;
        if (job == null) return;
        long left = tasks;
        for (Window window : candidates(queue))
            if (wasAsked(window.host) && window.preferencesMet >= leastPreferences) left -= takes(queue, window);
        for (Window window : candidates(queue)) {
            if (left <= 0 || window.preferencesMet < leastPreferences) return;
            if (wasAsked(window.host)) continue;
            left -= takes(queue, window);
            long overdueNanos = out.shell().nowNanos() + START_NANOS;
            asked.put(window.host.node.process(), overdueNanos);
            out.shell().checkGraceAt(overdueNanos);
            out.startExecutor(window.host.node.process(), job);
        }
    }

    /** The number of tasks that an empty node gets before another one is preferred. */
    private static long takes(ShapeQueue queue, Window empty) {
        return isSpread(queue) ? 1 : -empty.excess();
    }

    private static boolean isSpread(ShapeQueue queue) {
        return queue.shape.target() == Shape.Anywhere.SPREAD;
    }

    private static boolean allWereUsed(Window[] hosts) {
        for (Window window : hosts) if (window.canAccept() && window.fits && !window.wasUsed()) return false;
        return true;
    }

    /** The nodes that could take tasks of the shape: those that fulfil most preferences first, then in this owner's order. */
    private List<Window> candidates(ShapeQueue queue) {
        if (queue.candidatesOf == changes) return queue.candidates;
        var windows = new ArrayList<Window>();
        for (Host host : nodes.values()) {
            var window = new Window(host, queue.shape, host.left());
            if (window.canAccept()) windows.add(window);
        }
        if (!windows.isEmpty()) Collections.rotate(windows, -Math.floorMod(order, windows.size()));
        windows.sort(Comparator.comparingInt(window -> -window.preferencesMet));
        queue.candidates = windows;
        queue.candidatesOf = changes;
        return windows;
    }
}
