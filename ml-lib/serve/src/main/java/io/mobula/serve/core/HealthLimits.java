package io.mobula.serve.core;

import java.util.Optional;

/**
 * The options of a deployment for {@link ReplicaHealth}.
 *
 * @param graceNanos how long a request or a health check may outlive its timeout
 */
public record HealthLimits(long graceNanos, Optional<Long> maxMemoryBytes) {
    public static final HealthLimits DEFAULT = new HealthLimits(30_000_000_000L, Optional.empty());
}
