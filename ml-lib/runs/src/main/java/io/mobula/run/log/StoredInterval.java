package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/** The time between two times of a schedule, in the schedule's zone. */
public record StoredInterval(
        @Field(value = 1, as = Time.class) ZonedDateTime start,
        @Field(value = 2, as = Time.class) ZonedDateTime end) {
    record Time(@Field(1) Instant instant, @Field(2) ZoneId zone) implements StandIn<ZonedDateTime> {
        static Time of(ZonedDateTime time) {
            return new Time(time.toInstant(), time.getZone());
        }

        @Override
        public ZonedDateTime original() {
            return instant.atZone(zone);
        }
    }

    /** The interval on which several schedules agree. Empty if they differ, or if there are none. */
    public static Optional<StoredInterval> common(List<StoredInterval> intervals) {
        return intervals.stream().findFirst().filter(first -> intervals.stream().allMatch(first::equals));
    }
}
