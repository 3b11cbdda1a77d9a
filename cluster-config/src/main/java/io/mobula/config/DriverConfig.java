package io.mobula.config;

import java.time.Duration;

/**
 * Settings for drivers, the programs that are connected to a node.
 *
 * @param grace time that a driver can be out of reach before its job ends
 * @param submitQueueBytes largest total size of unfinished tasks that tasks and actors on a node have submitted
 */
public record DriverConfig(Duration grace, long submitQueueBytes) {
    /** Time to find another node after the driver's own node has fallen silent. */
    private static final Duration SEARCH = Duration.ofSeconds(5);

    private static final Duration SHORTEST_AUTO = Duration.ofSeconds(8);

    /** The value of {@code driver.grace = auto}. */
    static Duration graceFor(Duration nodeTimeout) {
        Duration grace = nodeTimeout.plus(SEARCH);
        return grace.compareTo(SHORTEST_AUTO) < 0 ? SHORTEST_AUTO : grace;
    }
}
