package io.mobula.workflow.internal;

import io.mobula.api.CanIgnoreReturnValue;
import java.time.Duration;

/** Checks the lengths of time that programs give to steps, pools and assets. */
public final class Durations {
    private static final Duration MAX = Duration.ofDays(365_000);

    private Durations() {}

    /** @param what begins the message, such as {@code A timeout} */
    @CanIgnoreReturnValue
    public static Duration check(String what, Duration time) {
        if (time.isNegative() || time.compareTo(MAX) > 0)
            throw new IllegalArgumentException(what + " is " + time + ": it must be between zero and 1,000 years");
        return time;
    }
}
