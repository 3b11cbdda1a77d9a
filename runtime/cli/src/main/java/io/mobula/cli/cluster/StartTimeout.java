package io.mobula.cli.cluster;

import java.time.Duration;

/**
 * Decides how long to wait for the start of a cluster: as long as its nodes make progress, but not beyond {@link #LAST_LIMIT} since the last join. Also decides when to tell the user that the start still waits.
 *
 * <p>Pure: time is passed in. Thread safety: confined to one thread.
 */
final class StartTimeout {
    /** A start fails after this time without progress. */
    static final Duration STALL_LIMIT = Duration.ofMinutes(2);

    /** A start fails after this time without a join, even if its nodes print lines. */
    static final Duration LAST_LIMIT = Duration.ofMinutes(5);

    static final Duration NOTICE_EVERY = Duration.ofSeconds(10);

    /** Shortest time between two notices, and before the first. Joins are told this often. */
    static final Duration JOINS_EVERY = Duration.ofSeconds(3);

    enum Decision {
        WAIT,
        /** Wait, and tell the user which nodes are missing. */
        WAIT_AND_TELL,
        /** Fail, because no node made progress for {@link #STALL_LIMIT}. */
        FAIL_STALLED,
        /** Fail, because {@link #LAST_LIMIT} has passed. */
        FAIL_TOO_LONG
    }

    private final long startNanos;
    private long toldNanos;
    private long progressNanos;
    private long joinedNanos;
    private long lastPrinted;
    private int lastJoined;
    private int toldJoined;

    StartTimeout(long nowNanos) {
        startNanos = nowNanos;
        toldNanos = nowNanos;
        progressNanos = nowNanos;
        joinedNanos = nowNanos;
    }

    /**
     * @param joined number of nodes in the cluster
     * @param printed number of lines that the nodes have printed
     */
    Decision next(int joined, long printed, long nowNanos) {
        if (joined != lastJoined) joinedNanos = nowNanos;
        if (joined != lastJoined || printed != lastPrinted) progressNanos = nowNanos;
        lastJoined = joined;
        lastPrinted = printed;
        if (nowNanos - joinedNanos >= LAST_LIMIT.toNanos()) return Decision.FAIL_TOO_LONG;
        if (nowNanos - progressNanos >= STALL_LIMIT.toNanos()) return Decision.FAIL_STALLED;
        Duration interval = joined == toldJoined ? NOTICE_EVERY : JOINS_EVERY;
        if (nowNanos - toldNanos < interval.toNanos()) return Decision.WAIT;
        toldNanos = nowNanos;
        toldJoined = joined;
        return Decision.WAIT_AND_TELL;
    }

    Duration waited(long nowNanos) {
        return Duration.ofNanos(nowNanos - startNanos);
    }
}
