package io.mobula.core.place;

import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Outcome;
import io.mobula.core.owner.FailedFetch;
import io.mobula.core.owner.OwnedTask;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the host for a task among those that can accept it.
 *
 * <p>Hosts that fulfil the most preferences come first, then those that store the most bytes of the task's arguments. Among these the policy decides. Packing prefers hosts that are less than
 * half used, then the least used one. If a host has just refused a task, it always prefers the least used one. With many hosts it takes one of the best fifth, so that owners with the same data
 * do not all choose the same host. Spreading takes the host with the fewest tasks of the shape. If hosts are equal, the first in the owner's own order is taken.
 *
 * <p>Source: Ray's hybrid policy (threshold, top-k).
 */
final class HostChoice {
    /** Hosts with a lower load count as unused. */
    static final long PACKED = Host.FULL / 2;

    /** With many hosts, one of the best {@code hosts / TOP_SHARE} is taken. */
    private static final int TOP_SHARE = 5;

    private HostChoice() {}

    /** Leaves out a host that could not fetch an argument of the task, if another host may run it. */
    static Window[] withoutFailedFetch(Window[] all, OwnedTask task) {
        FailedFetch failed = task.failedFetch();
        if (failed == null || !failed.repeats(task, failed.host())) return all;
        Window[] others = Arrays.stream(all)
                .filter(window -> !window.host.node.process().equals(failed.host()))
                .toArray(Window[]::new);
        return anyMayRun(others) ? others : all;
    }

    /** Whether one of the hosts can run such tasks, now or when others have ended. */
    static boolean anyMayRun(Window[] all) {
        return Arrays.stream(all).anyMatch(window -> window.feasible && window.hasRoom());
    }

    /**
     * Chooses a host by the packing policy.
     *
     * @param turn increases with every choice of this owner
     */
    static @Nullable Window packed(Window[] all, OwnedTask task, long turn) {
        boolean anyHasRoom = anyFits(all);
        long unused = anyCrowded(all) ? 0 : PACKED;
        int top = all.length / TOP_SHARE;
        Window best = null;
        long bestBytes = 0;
        for (Window window : all) {
            if (!canAccept(window, anyHasRoom)) continue;
            long bytes = bytesAt(task, window);
            if (best != null) {
                if (window.preferencesMet < best.preferencesMet) continue;
                if (window.preferencesMet == best.preferencesMet) {
                    if (bytes < bestBytes) continue;
                    if (bytes == bestBytes && score(window, unused) >= score(best, unused)) continue;
                }
            }
            best = window;
            bestBytes = bytes;
        }
        return best == null || top < 2 || bestBytes > 0 ? best : oneOfTheBest(all, best, top, turn, unused);
    }

    /** Chooses another of the {@code top} hosts with the lowest score that fulfil as many preferences as {@code best}. No host has bytes of the task's arguments in this case. */
    private static Window oneOfTheBest(Window[] all, Window best, int top, long turn, long unused) {
        boolean anyHasRoom = anyFits(all);
        var scores = new long[all.length];
        int count = 0;
        for (Window window : all)
            if (canAccept(window, anyHasRoom) && window.preferencesMet == best.preferencesMet)
                scores[count++] = score(window, unused);
        Arrays.sort(scores, 0, count);
        long worst = scores[Math.min(top, count) - 1];
        int skip = Math.floorMod(turn, Math.min(top, count));
        for (Window window : all) {
            if (!canAccept(window, anyHasRoom)
                    || window.preferencesMet != best.preferencesMet
                    || score(window, unused) > worst) continue;
            if (skip-- == 0) return window;
        }
        return best;
    }

    /**
     * Chooses a host by the spreading policy, and returns its index.
     *
     * @param after index of the host that was chosen last, so that equal hosts take turns
     */
    static int spread(Window[] all, OwnedTask task, int after) {
        boolean anyHasRoom = anyFits(all);
        int best = -1;
        long bestBytes = 0;
        for (int i = 1; i <= all.length; i++) {
            int place = (after + i) % all.length;
            Window window = all[place];
            if (!canAccept(window, anyHasRoom)) continue;
            long bytes = bytesAt(task, window);
            if (best >= 0) {
                Window other = all[best];
                if (window.preferencesMet < other.preferencesMet) continue;
                if (window.preferencesMet == other.preferencesMet
                        && (bytes < bestBytes || (bytes == bestBytes && !emptier(window, other)))) continue;
            }
            best = place;
            bestBytes = bytes;
        }
        return best;
    }

    private static boolean emptier(Window window, Window other) {
        if (window.open != other.open) return window.open < other.open;
        if (window.host.othersLoad() != other.host.othersLoad())
            return window.host.othersLoad() < other.host.othersLoad();
        return !window.wasUsed() && other.wasUsed();
    }

    /** Whether the host can accept a task. If no host has room, all with a credit are considered, because a waiting actor there may lend its CPU. */
    private static boolean canAccept(Window window, boolean anyHasRoom) {
        return window.canAccept() && (window.hasRoom() || !anyHasRoom);
    }

    private static boolean anyFits(Window[] all) {
        for (Window window : all) if (window.hasRoom()) return true;
        return false;
    }

    /** Whether a host has just refused a task. Then tasks go to the least used host, not to the first that is used a little. */
    private static boolean anyCrowded(Window[] all) {
        for (Window window : all) if (window.crowded) return true;
        return false;
    }

    private static long score(Window window, long unused) {
        long load = window.host.load();
        return load < unused ? 0 : load;
    }

    static long bytesAt(OwnedTask task, Window window) {
        if (task.refs.isEmpty()) return 0;
        ProcessId host = window.host.node.process();
        long bytes = 0;
        for (var dependency : task.dependencies()) {
            if (dependency.outcome() instanceof Outcome.Stored stored
                    && stored.at().equals(host)) bytes += stored.sizeBytes();
        }
        return bytes;
    }
}
