package io.mobula.serve.replica;

/** Lets one router at a time try the suspects of a crash in a process. Otherwise the suspect of one router could get the blame for that of another. Thread safety: any thread. */
public final class TrialClaim {
    /** The Java objects of one JVM crash together. */
    public static final TrialClaim OF_JVM = new TrialClaim();

    /** Routers renew their claims a few times a second. */
    private static final long LASTS_NANOS = 1_000_000_000L;

    private long holder;
    private long endNanos = System.nanoTime();

    /** Returns whether the router with this number has the claim now. */
    public synchronized boolean take(long router) {
        long nowNanos = System.nanoTime();
        if (router != holder && nowNanos - endNanos < 0) return false;
        holder = router;
        endNanos = nowNanos + LASTS_NANOS;
        return true;
    }
}
