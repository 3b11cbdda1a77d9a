package io.mobula.workflow;

import io.mobula.run.log.StoredCause;
import java.time.ZonedDateTime;

/**
 * The period whose data a run processes. A workflow reads it with {@code w.interval()}.
 *
 * <p>The interval of a scheduled run ends at its scheduled time, and starts at the schedule's time before that. A run
 * that is started by hand gets the last complete interval. Both times are in the zone of the schedule.
 *
 * <p>Source: the data intervals of Airflow's cron schedules.
 *
 * @param start belongs to the interval
 * @param end belongs to the next interval
 */
public record RunInterval(ZonedDateTime start, ZonedDateTime end) {
    /** Throws {@link IllegalArgumentException} unless the start is before the end. */
    public RunInterval {
        if (!start.isBefore(end))
            throw new IllegalArgumentException(
                    "An interval must start before its end, but it is from " + start + " to " + end);
    }

    static RunInterval of(StoredCause cause) {
        return cause.interval()
                .map(stored -> new RunInterval(stored.start(), stored.end()))
                .orElseThrow(
                        () -> new IllegalStateException(
                                "This run has no interval, because it does not belong to one schedule. Start a run with"
                                        + " `mobula triggers fire SCHEDULE` or a backfill of dates. For a partition, read the start and the end of that partition"));
    }
}
