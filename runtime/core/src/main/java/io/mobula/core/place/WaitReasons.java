package io.mobula.core.place;

import io.mobula.core.directory.Feasibility;
import io.mobula.core.id.BundleId;
import io.mobula.core.id.ProcessId;
import io.mobula.core.owner.Shape;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains why the tasks of a shape wait, with one line for each node. */
final class WaitReasons {
    /** Maximum number of lines; further nodes are only counted. */
    private static final int MOST_LINES = 20;

    private WaitReasons() {}

    static List<String> of(ShapeQueue queue, UnstartedHosts unstarted) {
        var lines = new ArrayList<String>();
        if (queue.tasks.size() > 1) lines.add(queue.tasks.size() + " tasks with this demand wait");
        if (queue.windows.length == 0 && unstarted.isEmpty()) lines.add("the cluster has no node");
        for (Window window : queue.windows) {
            if (lines.size() == MOST_LINES) {
                lines.add("and more; the cluster has " + queue.windows.length + " nodes");
                break;
            }
            lines.add(window.host.node.name() + ": " + line(queue.shape, window));
        }
        for (Host host : unstarted.all()) {
            if (lines.size() >= MOST_LINES) break;
            var window = new Window(host, queue.shape, host.left());
            String line = !window.feasible || host.draining
                    ? line(queue.shape, window)
                    : unstarted.wasAsked(host)
                            ? "its process for this job is being started"
                            : "it has no process for this job, because other nodes are better";
            lines.add(host.node.name() + ": " + line);
        }
        return List.copyOf(lines);
    }

    static List<String> ofBundle(BundleId bundle, @Nullable ProcessId at) {
        return List.of(
                at == null
                        ? bundle + " is not reserved on any node yet"
                        : bundle + " is on " + at + ", which already has as many of these tasks as fit");
    }

    private static String line(Shape shape, Window window) {
        Host host = window.host;
        if (!window.feasible)
            return "it has " + shape.allowed(host.node.capacity()).resources() + shape.limit() + ", "
                    + Feasibility.lacks(shape.demand(), shape.allowed(host.node.capacity()));
        if (host.draining) return "it is being drained and accepts no new tasks";
        if (host.outOfReach) return "this process cannot reach it at the moment";
        if (!window.fits)
            return "its actors and bundles leave " + host.left().resources() + ", "
                    + Feasibility.lacks(shape.demand(), host.left());
        if (window.crowded) return "it had no room" + shape.limit() + " a moment ago and will be tried again soon";
        String others = host.othersLoad() == 0
                ? ""
                : "; others use or wait for " + host.othersLoad() * 100 / Host.FULL + " % of it";
        return window.hasCredit()
                ? "it accepts such tasks" + others
                : "it already has as many such tasks as it accepts" + shape.limit() + " (" + window.open + ")" + others;
    }
}
