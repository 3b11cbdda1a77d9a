package io.mobula.serve.core;

/** A replica to which a {@link Dispatcher} sends calls, with the number of open calls and the times of its answers. */
final class Target {
    final String id;
    /** See {@link RoutingKey#rank}. */
    final long hash;
    /** The number of open calls. */
    int ongoing;
    /** The number of calls that the requests will need which wait for this replica because of their keys. */
    int waitingCalls;
    /** The time of the last call; has no meaning while {@link #ongoing} is 0. */
    long calledNanos;
    /** The replica gets no calls before this time, because it has lost or refused one. */
    long avoidUntilNanos = Long.MIN_VALUE;
    /** Whether the replica gets only the trials of a {@link CrashInquiry}. */
    boolean isReserved;

    /** The time of the last answer, or of the first open call if that is later. Has no meaning while {@link #ongoing} is 0. */
    long quietSinceNanos;
    /** Whether the replica was asked if it is alive, at {@link #askedNanos}, and has not answered anything since. */
    boolean isAsked;

    long askedNanos;
    /** The time of the replica's last answer; has no meaning before its first one. */
    private long heardNanos;

    private boolean wasHeard;

    Target(String id) {
        this.id = id;
        this.hash = RoutingKey.hash(id);
    }

    int load() {
        return ongoing + waitingCalls;
    }

    boolean isAvoided(long nowNanos) {
        return isReserved || nowNanos < avoidUntilNanos;
    }

    boolean takes(int maxOngoing, long nowNanos) {
        return ongoing < maxOngoing && !isAvoided(nowNanos);
    }

    void called(long nowNanos) {
        calledNanos = nowNanos;
        if (ongoing++ == 0) quietSinceNanos = nowNanos;
    }

    void heard(long nowNanos) {
        quietSinceNanos = nowNanos;
        heardNanos = nowNanos;
        wasHeard = true;
        isAsked = false;
    }

    boolean wasHeardAfter(long nanos) {
        return wasHeard && heardNanos - nanos > 0;
    }
}
