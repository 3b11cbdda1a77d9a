package io.mobula.call;

/**
 * Decides whether checking repeatedly is better than sleeping. Waking a thread costs 10 to 25 µs, so a reader first
 * checks for 50 µs. It yields between checks; otherwise two such threads on one core would block each other. If a yield
 * takes long, other work needs the core: then all threads of the process sleep for a while, because a woken thread gets
 * the core sooner than a yielding one.
 */
final class Spin {
    static final long NANOS = 50_000;

    /** Spinning is useless if the recent waits were longer than this, including their wake-ups. */
    static final long SHORT_WAIT_NANOS = 4 * NANOS;

    private static final long FOREIGN_NANOS = 300_000;
    private static final long BACK_OFF_NANOS = 20_000_000;
    private static volatile long notBefore = System.nanoTime();

    private Spin() {}

    static boolean allowed(long nowNanos) {
        return nowNanos - notBefore > 0;
    }

    /**
     * Yields once.
     *
     * @return the time after it
     */
    @SuppressWarnings("ThreadPriorityCheck") // measured; see the class comment
    static long yieldOnce(long nowNanos) {
        Thread.yield();
        long after = System.nanoTime();
        if (after - nowNanos > FOREIGN_NANOS) notBefore = after + BACK_OFF_NANOS;
        return after;
    }
}
