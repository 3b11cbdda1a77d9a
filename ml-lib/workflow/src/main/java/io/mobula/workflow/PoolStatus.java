package io.mobula.workflow;

import io.mobula.api.Priority;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/**
 * The state of a {@link Pool} at one moment.
 *
 * @param slots empty for a rate, and if no program has recorded the pool's size
 * @param interval the least time between two starts
 * @param waiting sorted by state, priority and time. Keys take turns, so steps may start in another order
 */
public record PoolStatus(String name, OptionalInt slots, Duration interval, List<Use> holding, List<Use> waiting) {
    public enum State {
        HOLDING,
        WAITING,
        /** The step's key has all the slots that it may have. */
        WAITING_FOR_KEY,
        /** The step takes no slot until its run is resumed. */
        PAUSED
    }

    /**
     * A step that holds a slot or waits for one.
     *
     * @param step its path; empty if the slot is for the whole run
     * @param key may be empty
     */
    public record Use(String run, String step, String key, Priority priority, State state, Instant since) {}
}
