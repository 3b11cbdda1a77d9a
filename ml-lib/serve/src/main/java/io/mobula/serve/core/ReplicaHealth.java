package io.mobula.serve.core;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tells a busy replica from a hung and a broken one, whether it has a Java object, a Python object or a server (ADR 150).
 *
 * <p>Work that makes progress, or is within its timeout, is left alone. Routers interrupt a request at its timeout. If it has not ended after the grace, the replica is replaced. The same holds for a health check, which may wait behind requests.
 *
 * <p>Thread safety: none.
 */
public final class ReplicaHealth {
    /** The owner should measure and judge the replica at this interval. */
    public static final long INTERVAL_NANOS = 1_000_000_000L;

    /** The timeout of a health check in a replica without requests. */
    private static final long CHECK_NANOS = 10_000_000_000L;

    private static final int MAX_FAILED_CHECKS = 3;

    public enum State {
        /** Idle or busy. */
        WORKING,
        /** It would not answer a request, but may recover within the grace. It gets no requests meanwhile. */
        STALLED,
        /** It still answers, but leaks memory or threads. It serves until its replacement is ready. */
        WORN,
        /** It was stalled for the whole grace, and must be killed. */
        HUNG,
        /** Its health check keeps failing, so it must be killed. */
        BROKEN
    }

    /** @param reason a part of a sentence about the replica */
    public record Decision(State state, String reason) {
        public static final Decision WORKING = new Decision(State.WORKING, "it works");
    }

    private HealthLimits limits = HealthLimits.DEFAULT;
    private Optional<Vitals> vitals = Optional.empty();
    private long measuredNanos;
    /** The begin of the health check that has no answer yet. */
    private OptionalLong checkNanos = OptionalLong.empty();

    private int failedChecks;
    private Optional<String> checkFailure = Optional.empty();
    private OptionalLong stalledNanos = OptionalLong.empty();
    /** Stays once it is set, so that a replacement is not started again and again. */
    private Optional<String> wear = Optional.empty();

    /** @param measured empty if the replica has not answered in time */
    public void measured(Optional<Vitals> measured, long nowNanos) {
        vitals = measured;
        measuredNanos = nowNanos;
        limits = measured.map(Vitals::limits).orElse(limits);
    }

    public void checkBegan(long nowNanos) {
        checkNanos = OptionalLong.of(nowNanos);
    }

    /** @param failure empty if the check has passed */
    public void checkEnded(Optional<String> failure) {
        checkNanos = OptionalLong.empty();
        checkFailure = failure;
        failedChecks = failure.isPresent() ? failedChecks + 1 : 0;
    }

    /** @param timeoutNanos the timeout of the deployment's requests */
    public Decision decide(long timeoutNanos, long nowNanos) {
        if (failedChecks >= MAX_FAILED_CHECKS)
            return new Decision(State.BROKEN, "unhealthy: " + checkFailure.orElseThrow());
        Optional<String> stall = stall(timeoutNanos, nowNanos);
        if (stall.isPresent()) {
            stalledNanos = OptionalLong.of(stalledNanos.orElse(nowNanos));
            boolean isHung = nowNanos - stalledNanos.getAsLong() >= limits.graceNanos();
            return new Decision(isHung ? State.HUNG : State.STALLED, stall.get());
        }
        stalledNanos = OptionalLong.empty();
        if (wear.isEmpty()) wear = vitals.flatMap(known -> wear(known, timeoutNanos));
        return wear.map(reason -> new Decision(State.WORN, reason)).orElse(Decision.WORKING);
    }

    private Optional<String> stall(long timeoutNanos, long nowNanos) {
        if (vitals.map(Vitals::calls)
                .filter(calls -> overdue(calls, timeoutNanos, INTERVAL_NANOS) >= calls.threads())
                .isPresent()) return Optional.of("it is blocked by requests that have outlived their timeout");
        if (checkNanos.isPresent() && isCheckOverdue(nowNanos - checkNanos.getAsLong(), timeoutNanos, nowNanos))
            return Optional.of("it answers neither requests nor its health check");
        return Optional.empty();
    }

    /** Counts the calls that still run this long after both their timeout and their interrupt. */
    private static long overdue(Vitals.Calls calls, long timeoutNanos, long byNanos) {
        return calls.interrupted().stream()
                .filter(call -> Math.min(call.ageNanos() - timeoutNanos, call.sinceInterruptNanos()) >= byNanos)
                .count();
    }

    private boolean isCheckOverdue(long waitedNanos, long timeoutNanos, long nowNanos) {
        if (vitals.isEmpty()) return waitedNanos > CHECK_NANOS;
        Vitals.Calls calls = vitals.get().calls();
        long silentNanos = Math.min(waitedNanos - (nowNanos - measuredNanos), calls.sinceAnswerNanos());
        // Such a call may cause the silence, and is within its own limit: it may be a stream, or a submitted request.
        if (calls.oldestAwaitedNanos() >= silentNanos - INTERVAL_NANOS) return false;
        // A server may still work for a client that has left.
        boolean hadWork = calls.sinceBeginNanos() - silentNanos < timeoutNanos;
        return silentNanos > Math.max(CHECK_NANOS, hadWork ? timeoutNanos : 0);
    }

    private Optional<String> wear(Vitals known, long timeoutNanos) {
        if (overdue(known.calls(), timeoutNanos, limits.graceNanos()) > 0)
            return Optional.of("a request has outlived its timeout and the grace");
        return known.memory()
                .filter(memory -> memory.leaks(limits.maxMemoryBytes()))
                .map(memory -> "its memory has grown from " + (memory.leastBytes() >> 20) + " to "
                        + (memory.usedBytes() >> 20) + " MiB");
    }
}
