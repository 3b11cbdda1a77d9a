package io.mobula.core.control;

import io.mobula.core.id.ProcessId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decides which silent nodes and drivers are dead (CTL-15, CTL-16). Silence alone does not tell a dead process from a starved one, so it also uses probes and measured delays.
 *
 * <p>Cost: a heartbeat takes O(log n); a tick looks at every watched process once.
 *
 * <p>Source: as in Lifeguard (SWIM), an observer that is slow itself waits longer; as in accrual detectors, the limit follows the intervals that were measured.
 */
final class FailureDetector {
    private final SilenceLimits limits;
    private final Map<ProcessId, NodeSilence> nodes = new TreeMap<>();
    private final Map<ProcessId, Report> drivers = new TreeMap<>();

    /** How late the leader's own ticks were. */
    private RecentDelay ownDelay = RecentDelay.NONE;

    private long lastTickNanos;

    /**
     * The last report that a driver lives.
     *
     * @param home the node that has sent it
     */
    private record Report(ProcessId home, long atNanos) {}

    /** @param finding for a node, the result of its last probe */
    record Lost(ProcessId process, long silentNanos, Optional<Finding> finding) {}

    FailureDetector(SilenceLimits limits, long nowNanos) {
        this.limits = limits;
        this.lastTickNanos = nowNanos;
    }

    /** Starts to watch a node. Its silence starts now. */
    void watchNode(ProcessId node, long nowNanos) {
        nodes.put(node, new NodeSilence(limits, nowNanos));
    }

    void watchDriver(ProcessId driver, ProcessId home, long nowNanos) {
        drivers.put(driver, new Report(home, nowNanos));
    }

    void forget(ProcessId dead) {
        nodes.remove(dead);
        drivers.remove(dead);
    }

    void nodeHeard(ProcessId node, long nowNanos) {
        NodeSilence silence = nodes.get(node);
        if (silence != null) silence.heard(nowNanos);
    }

    /** Ignores processes that are not watched, because a dead process stays dead. */
    void driverReported(ProcessId driver, ProcessId home, long nowNanos) {
        drivers.computeIfPresent(driver, (_, _) -> new Report(home, nowNanos));
    }

    /** The nodes to probe now. None is named again before its result has come. */
    List<ProcessId> beginProbes(long nowNanos) {
        var due = new ArrayList<ProcessId>();
        nodes.forEach((node, silence) -> {
            if (silence.beginProbe(nowNanos)) due.add(node);
        });
        return due;
    }

    void probed(ProcessId node, Finding finding, long nowNanos) {
        NodeSilence silence = nodes.get(node);
        if (silence != null) silence.probed(finding, nowNanos);
    }

    /** The dead nodes, then the dead drivers. */
    List<Lost> tick(long nowNanos) {
        measureOwnDelay(nowNanos);
        long commonNanos = Math.max(ownDelay.nanos(nowNanos), delayOfMostNodes(nowNanos));
        var lost = new ArrayList<Lost>();
        nodes.forEach((node, silence) -> {
            if (silence.isDead(commonNanos, nowNanos))
                lost.add(new Lost(node, silence.silentNanos(nowNanos), silence.finding()));
        });
        drivers.forEach((driver, report) -> {
            if (isDead(report, commonNanos, nowNanos))
                lost.add(new Lost(driver, nowNanos - report.atNanos(), Optional.empty()));
        });
        return lost;
    }

    /** A leader that was paused could not receive, so after a long pause all silences start again. */
    private void measureOwnDelay(long nowNanos) {
        long lateNanos = nowNanos - lastTickNanos - limits.tickNanos();
        lastTickNanos = nowNanos;
        ownDelay = ownDelay.with(Math.min(lateNanos, limits.longestDelayNanos()), nowNanos);
        if (lateNanos <= limits.nodeTimeoutNanos() / 2) return;
        for (NodeSilence silence : nodes.values()) if (!silence.hasEnded()) silence.restart(nowNanos);
        drivers.replaceAll((_, report) -> new Report(report.home(), nowNanos));
    }

    /** The delay that more than half of the nodes have, and at least two. One silent node cannot raise it. */
    private long delayOfMostNodes(long nowNanos) {
        if (nodes.size() < 2) return 0;
        long[] delays = nodes.values().stream()
                .mapToLong(silence -> silence.delayNanos(nowNanos))
                .sorted()
                .toArray();
        return delays[(delays.length - 1) / 2];
    }

    /** A late home cannot report its drivers, so its delay counts for them. They never die of its silence before it does. */
    private boolean isDead(Report report, long commonDelayNanos, long nowNanos) {
        long silentNanos = nowNanos - report.atNanos();
        if (silentNanos < limits.driverGraceNanos()) return false;
        NodeSilence home = nodes.get(report.home());
        long homeDelayNanos = home == null ? 0 : home.delayNanos(nowNanos);
        return silentNanos >= limits.ofDriver(Math.max(commonDelayNanos, homeDelayNanos));
    }
}
