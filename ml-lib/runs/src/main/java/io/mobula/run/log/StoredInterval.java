package io.mobula.run.log;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** The time between two times of a schedule, in the schedule's zone. */
public record StoredInterval(ZonedDateTime start, ZonedDateTime end) {
    /** The interval on which several schedules agree. Empty if they differ, or if there are none. */
    public static Optional<StoredInterval> common(List<StoredInterval> intervals) {
        return intervals.stream().findFirst().filter(first -> intervals.stream().allMatch(first::equals));
    }
}
