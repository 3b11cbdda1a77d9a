package io.mobula.cli.cluster;

import io.mobula.api.spi.rule.RestartBackoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides when a node is started again. A start takes CPU time from the nodes that still run, so a node that ends repeatedly waits longer each time, and only a few nodes start together.
 *
 * <p>Pure: time is passed in. Thread safety: confined to one thread.
 */
final class RestartPacing {
    /** About the time that a node needs to start. */
    static final Duration START_TIME = Duration.ofSeconds(2);

    private final int together;
    private final Map<String, RestartBackoff> backoffs = new HashMap<>();

    /** Times of the starts that are planned or may still be going on. */
    private final List<Long> startsNanos = new ArrayList<>();

    /** @param together the most starts within {@link #START_TIME} */
    RestartPacing(int together) {
        this.together = together;
    }

    /** Plans the next start of a node that has just ended, and returns the pause before it. */
    Duration plan(String node, long nowNanos) {
        RestartBackoff backoff =
                backoffs.getOrDefault(node, RestartBackoff.OF_PROCESS).after(nowNanos);
        backoffs.put(node, backoff);
        startsNanos.removeIf(start -> nowNanos - start >= START_TIME.toNanos());
        long atNanos = nowNanos + backoff.pause().toNanos();
        while (startsNear(atNanos) >= together) atNanos += START_TIME.toNanos();
        startsNanos.add(atNanos);
        return Duration.ofNanos(atNanos - nowNanos);
    }

    private long startsNear(long atNanos) {
        return startsNanos.stream()
                .filter(start -> Math.abs(start - atNanos) < START_TIME.toNanos())
                .count();
    }
}
