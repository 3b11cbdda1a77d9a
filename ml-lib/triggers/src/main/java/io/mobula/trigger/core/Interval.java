package io.mobula.trigger.core;

import io.mobula.run.record.Field;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The multiples of a period since 1970. So 15 minutes give :00, :15, :30 and :45, whenever the trigger was made. */
@Field(2)
public record Interval(@Field(1) long periodMillis) implements Schedule {
    @Override
    public long next(long afterMillis) {
        return (Math.floorDiv(afterMillis, periodMillis) + 1) * periodMillis;
    }

    @Override
    public ZoneId zone() {
        return ZoneOffset.UTC;
    }

    @Override
    public String toString() {
        long seconds = periodMillis / 1_000;
        if (seconds % 60 != 0) return "every " + seconds + " s";
        return "every " + (seconds % 3_600 == 0 ? seconds / 3_600 + " h" : seconds / 60 + " min");
    }
}
