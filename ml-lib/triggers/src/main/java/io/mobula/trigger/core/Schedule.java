package io.mobula.trigger.core;

import io.mobula.run.log.StoredInterval;
import java.time.Instant;
import java.time.ZoneId;

/** An endless series of times. All times are milliseconds since 1970. */
public sealed interface Schedule permits Cron, Interval {
    /** The first time after this one. */
    long next(long afterMillis);

    /** The zone in which people read the times. */
    ZoneId zone();

    /** The latest time that is after the first argument and not after the second. There must be one. */
    default long latest(long afterMillis, long untilMillis) {
        long from = untilMillis;
        for (long back = 1_000; from > afterMillis && next(from) > untilMillis; back *= 2)
            from = Math.max(afterMillis, untilMillis - back);
        long time = next(from);
        for (long later = next(time); later <= untilMillis; later = next(time)) time = later;
        return time;
    }

    /** The last interval that is complete at this time. For a time of the schedule, it ends at that time. */
    default StoredInterval intervalAt(long timeMillis) {
        long end = latest(Long.MIN_VALUE, timeMillis);
        long start = latest(Long.MIN_VALUE, end - 1);
        return new StoredInterval(
                Instant.ofEpochMilli(start).atZone(zone()),
                Instant.ofEpochMilli(end).atZone(zone()));
    }

    /** The number of times that are after the first argument and not after the second, but at most the limit. */
    default int count(long afterMillis, long untilMillis, int limit) {
        int count = 0;
        for (long time = next(afterMillis); time <= untilMillis && count < limit; time = next(time)) count++;
        return count;
    }
}
