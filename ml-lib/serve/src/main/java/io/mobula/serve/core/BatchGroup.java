package io.mobula.serve.core;

import java.util.Optional;

/**
 * The requests that may share a call to a replica, for example those of one batched route.
 *
 * @param key identifies the group; requests with equal keys belong together
 * @param max the largest number of requests in a call; with 1, each request has its own call
 * @param waitNanos how long the first request of a call waits for others
 * @param paced whether a {@link BatchPace} decides how long requests wait, instead of {@code waitNanos}
 * @param onlyKey the {@link RoutingKey} of all its requests; empty if their keys may differ
 */
public record BatchGroup(Object key, int max, long waitNanos, boolean paced, Optional<String> onlyKey) {
    public BatchGroup(Object key, int max, long waitNanos, boolean paced) {
        this(key, max, waitNanos, paced, Optional.empty());
    }

    public BatchGroup {
        if (max < 1) throw new IllegalArgumentException("a group with calls of " + max + " requests");
        if (waitNanos < 0) throw new IllegalArgumentException("a group that waits " + waitNanos + " ns");
    }

    /** The part of this group that has one key. */
    public BatchGroup onlyFor(RoutingKey routingKey) {
        return new BatchGroup(key, max, waitNanos, paced, Optional.of(routingKey.text()));
    }

    /** A group whose requests are sent one by one and without waiting. */
    public static BatchGroup single(Object key) {
        return new BatchGroup(key, 1, 0, false);
    }
}
