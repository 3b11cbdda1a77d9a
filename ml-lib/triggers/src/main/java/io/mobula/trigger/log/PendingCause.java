package io.mobula.trigger.log;

import io.mobula.run.log.StoredCause;
import io.mobula.run.record.Field;
import io.mobula.trigger.core.Cron;
import java.util.Optional;

/**
 * A cause that has not started its run yet.
 *
 * @param key the key of the run
 * @param description for the trigger's history
 * @param inputJson replaces the trigger's input
 */
@Field(1)
public record PendingCause(
        @Field(1) String key,
        @Field(2) String description,
        @Field(3) long scheduledForMillis,
        @Field(4) Optional<String> inputJson,
        @Field(5) StoredCause cause)
        implements WaitingCause {
    /** Adds the zone and the interval of the trigger's schedule, unless the cause has its own. */
    public PendingCause timedBy(Source source) {
        StoredCause timed = cause.covering(source.intervalAt(scheduledForMillis));
        if (source instanceof Source.Times times
                && times.schedule() instanceof Cron cron
                && !cause.details().containsKey(StoredCause.ZONE)) timed = timed.in(Optional.of(cron.zone()));
        return new PendingCause(key, description, scheduledForMillis, inputJson, timed);
    }
}
