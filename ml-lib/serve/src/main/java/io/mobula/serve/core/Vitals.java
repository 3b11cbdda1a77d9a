package io.mobula.serve.core;

import java.util.List;
import java.util.Optional;

/**
 * The measurements by which {@link ReplicaHealth} judges a replica. Taking them runs no code of the user. All times are ages, because the controller has another clock.
 *
 * @param memory empty if it cannot be measured
 */
public record Vitals(HealthLimits limits, Calls calls, Optional<Memory> memory) {
    /**
     * The calls of a replica. Before the first call, both {@code since} times count from the replica's start.
     *
     * @param threads the number of calls that can run at the same time
     * @param oldestAwaitedNanos the age of the oldest call for which a client waits; 0 without one
     * @param sinceBeginNanos the time since a call has begun
     * @param sinceAnswerNanos the time since a call has ended while its client waited
     */
    public record Calls(
            int threads,
            List<Interrupted> interrupted,
            long oldestAwaitedNanos,
            long sinceBeginNanos,
            long sinceAnswerNanos) {}

    /** A call that still runs, although its time is up or its client has left. */
    public record Interrupted(long ageNanos, long sinceInterruptNanos) {}

    /**
     * The memory of a replica's processes on their machine, or the live objects in the heap of its JVM.
     *
     * @param leastBytes the lowest {@code usedBytes} since the replica has loaded its model
     */
    public record Memory(long usedBytes, long leastBytes, long freeBytes, long totalBytes) {
        /** Memory is short below this free share. A node kills processes only at a smaller share. */
        private static final double SHORT_SHARE = 0.1;

        /** Whether to replace the process. Only growth counts, because a new one would need as much as this one has begun with. */
        public boolean leaks(Optional<Long> maxBytes) {
            return maxBytes.map(max -> usedBytes > max && leastBytes <= max)
                    .orElse(freeBytes < SHORT_SHARE * totalBytes && usedBytes - leastBytes > freeBytes);
        }
    }
}
