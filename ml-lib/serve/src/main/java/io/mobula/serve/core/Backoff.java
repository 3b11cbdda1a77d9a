package io.mobula.serve.core;

import io.mobula.api.spi.rule.RestartBackoff;
import java.time.Duration;

/** The stored form of the {@link RestartBackoff} of a deployment's replicas. */
public record Backoff(int failures, long lastNanos) {
    static final Backoff NONE = new Backoff(0, 0);

    private static final RestartBackoff.Limits LIMITS =
            new RestartBackoff.Limits(Duration.ofMillis(100), Duration.ofSeconds(10), Duration.ofSeconds(30));

    Backoff failed(long nowNanos) {
        return new Backoff(rule().after(nowNanos).failures(), nowNanos);
    }

    boolean hasRecentFailure(long nowNanos) {
        return rule().hasRecentFailure(nowNanos);
    }

    boolean allows(long nowNanos) {
        return failures == 0 || nowNanos - lastNanos >= rule().pause().toNanos();
    }

    private RestartBackoff rule() {
        return new RestartBackoff(LIMITS, failures, lastNanos);
    }
}
