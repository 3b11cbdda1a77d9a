package io.mobula.core.control;

/**
 * All limits for the silence of nodes and drivers (CTL-15, CTL-16). They follow from the node timeout.
 *
 * @param driverGraceNanos how long a driver may be without a node that reports it, in a cluster without delays
 * @param heartbeatNanos interval of a node's heartbeats; shortened so that four fit into each of the other times
 */
public record SilenceLimits(long nodeTimeoutNanos, long driverGraceNanos, long heartbeatNanos) {
    /** Node timeouts that a node gets if its port is open. Also the most that a node gets whose machine does not answer. */
    private static final int TIMEOUTS_IF_LISTENING = 3;

    /** Heartbeats that a node gets if its port refuses. If a firewall refuses, the node needs this time to send one through another node. */
    private static final int HEARTBEATS_IF_REFUSED = 4;

    /** Node timeouts after which every silent node is dead. */
    private static final int TIMEOUTS_AT_MOST = 20;

    /** A limit grows by this multiple of the delays that were measured, because the next pause may be much longer than the last. */
    private static final int DELAY_FACTOR = 6;

    private static final long MS = 1_000_000;

    public SilenceLimits {
        if (nodeTimeoutNanos <= 0 || driverGraceNanos <= 0)
            throw new IllegalArgumentException(
                    "timeouts must be positive: " + nodeTimeoutNanos + " ns, " + driverGraceNanos + " ns");
        heartbeatNanos = Math.min(heartbeatNanos, Math.min(nodeTimeoutNanos, driverGraceNanos) / 4);
    }

    /** Limits with the default interval of heartbeats. */
    public SilenceLimits(long nodeTimeoutNanos, long driverGraceNanos) {
        this(nodeTimeoutNanos, driverGraceNanos, 500 * MS);
    }

    /** Interval of the leader's checks. */
    public long tickNanos() {
        return Math.min(nodeTimeoutNanos / 6, 250 * MS);
    }

    /** Time that a probe waits for a node's machine. */
    public long probeTimeoutNanos() {
        return Math.min(nodeTimeoutNanos / 2, 2_000 * MS);
    }

    /** The longest silence that any evidence excuses. */
    public long longestNanos() {
        return TIMEOUTS_AT_MOST * nodeTimeoutNanos;
    }

    /** Silence after which a node is probed for the first time. */
    long firstProbeNanos() {
        return heartbeatNanos() * 3 / 2;
    }

    /** Time between probes. Long enough that the connections which a paused node has not accepted never fill its port's queue of 100. */
    long probeIntervalNanos() {
        return nodeTimeoutNanos / 3;
    }

    /** The longest delay worth remembering: it already raises the limits to {@link #longestNanos}. */
    long longestDelayNanos() {
        return longestNanos() / DELAY_FACTOR;
    }

    /** The silence after which a node is dead, given the last finding about it and the delays in the cluster. */
    long ofNode(Finding finding, long delayNanos) {
        long raised = nodeTimeoutNanos + DELAY_FACTOR * delayNanos;
        long listening = TIMEOUTS_IF_LISTENING * nodeTimeoutNanos;
        return switch (finding) {
            case ENDED -> 0;
            case REFUSED -> HEARTBEATS_IF_REFUSED * heartbeatNanos();
            case SUSPENDED -> nodeTimeoutNanos;
            case NO_ANSWER -> Math.min(raised, listening);
            case LISTENING -> Math.clamp(raised, listening, longestNanos());
            case RUNNING -> longestNanos();
        };
    }

    /** The silence after which a driver is dead, given the delays in the cluster. */
    long ofDriver(long delayNanos) {
        return driverGraceNanos + Math.min(DELAY_FACTOR * delayNanos, longestNanos());
    }
}
