package io.mobula.core.control;

import java.util.Optional;

/** The leader's evidence about one node: its last heartbeat, how late its heartbeats were, and what probes have found since. Confined to its caller, which passes the time. */
final class NodeSilence {
    private final SilenceLimits limits;

    /** Start of the silence: the last heartbeat, or the time when the leader began to listen. */
    private long heardNanos;

    /** False until the first heartbeat. The wait for that one includes the node's search for the leader, so it is no delay. */
    private boolean wasHeard;

    private RecentDelay delay = RecentDelay.NONE;

    /** Result of the last probe in this silence. */
    private Optional<Finding> finding = Optional.empty();

    /** The last time at which a heartbeat or a probe showed that the process could run. */
    private long presentNanos;

    private long nextProbeNanos;
    private Probe probe = Probe.NONE;

    private enum Probe {
        NONE,
        UNDER_WAY,
        /** Under way, but begun before this silence. */
        OUTDATED
    }

    NodeSilence(SilenceLimits limits, long nowNanos) {
        this.limits = limits;
        restart(nowNanos);
    }

    void heard(long nowNanos) {
        if (wasHeard) delay = delay.with(overdueNanos(nowNanos), nowNanos);
        wasHeard = true;
        restart(nowNanos);
    }

    /** Forgets the silence so far. */
    void restart(long nowNanos) {
        heardNanos = nowNanos;
        presentNanos = nowNanos;
        nextProbeNanos = nowNanos + limits.firstProbeNanos();
        finding = Optional.empty();
        if (probe == Probe.UNDER_WAY) probe = Probe.OUTDATED;
    }

    /** Returns whether a probe is due, and then expects its result in {@link #probed}. */
    boolean beginProbe(long nowNanos) {
        if (probe != Probe.NONE || nowNanos - nextProbeNanos < 0) return false;
        probe = Probe.UNDER_WAY;
        nextProbeNanos = nowNanos + limits.probeIntervalNanos();
        return true;
    }

    void probed(Finding found, long nowNanos) {
        if (probe == Probe.UNDER_WAY) {
            finding = Optional.of(found);
            if (found == Finding.LISTENING || found == Finding.RUNNING) presentNanos = nowNanos;
        }
        probe = Probe.NONE;
    }

    Optional<Finding> finding() {
        return finding;
    }

    boolean hasEnded() {
        return finding.equals(Optional.of(Finding.ENDED));
    }

    long silentNanos(long nowNanos) {
        return nowNanos - heardNanos;
    }

    /** The longest recent delay of a heartbeat, including the one that is awaited now. */
    long delayNanos(long nowNanos) {
        return Math.max(delay.nanos(nowNanos), overdueNanos(nowNanos));
    }

    private long overdueNanos(long nowNanos) {
        return Math.clamp(silentNanos(nowNanos) - limits.heartbeatNanos(), 0, limits.longestDelayNanos());
    }

    /** @param othersDelayNanos the delays of the leader and of the other nodes */
    boolean isDead(long othersDelayNanos, long nowNanos) {
        long delayNanos = Math.max(othersDelayNanos, delay.nanos(nowNanos));
        Finding last = finding.orElse(Finding.LISTENING); // a probe that is late proves nothing
        long silentNanos = silentNanos(nowNanos);
        return switch (last) {
            case ENDED, REFUSED, LISTENING, RUNNING -> silentNanos >= limits.ofNode(last, delayNanos);
            // These two count from the last good probe: one bad probe must not end a node that is only slow.
            case SUSPENDED ->
                nowNanos - presentNanos >= limits.ofNode(last, delayNanos) || silentNanos >= limits.longestNanos();
            case NO_ANSWER ->
                nowNanos - presentNanos >= limits.ofNode(last, delayNanos)
                        || silentNanos >= limits.ofNode(Finding.LISTENING, delayNanos);
        };
    }
}
