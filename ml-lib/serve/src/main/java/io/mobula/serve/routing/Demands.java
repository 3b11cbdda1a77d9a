package io.mobula.serve.routing;

import io.mobula.serve.core.RoutingKey;
import java.time.Duration;
import java.util.Optional;

/**
 * The conditions that a client sets for the answer to one request.
 *
 * @param version the version of the model that must answer; empty if any may
 * @param timeout the client's own time limit. That of the deployment holds, too
 * @param key chooses the replica; empty if any will do
 */
public record Demands(Optional<String> version, Optional<Duration> timeout, Optional<RoutingKey> key) {
    public static final Demands NONE = new Demands(Optional.empty(), Optional.empty());

    /** The demands of a request without a key. */
    public Demands(Optional<String> version, Optional<Duration> timeout) {
        this(version, timeout, Optional.empty());
    }

    public Demands withKey(Optional<RoutingKey> other) {
        return new Demands(version, timeout, other);
    }

    /** Returns a copy whose time limit is at most this one. */
    public Demands within(Optional<Duration> limit) {
        return new Demands(version, limit.map(this::limit).or(() -> timeout), key);
    }

    /** The shorter one of the client's time limit and another. */
    public Duration limit(Duration other) {
        return timeout.filter(own -> own.compareTo(other) < 0).orElse(other);
    }
}
