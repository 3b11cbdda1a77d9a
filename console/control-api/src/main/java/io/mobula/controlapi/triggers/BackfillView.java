package io.mobula.controlapi.triggers;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.mobula.trigger.BackfillStatus;
import io.mobula.trigger.core.Cron;
import io.mobula.trigger.log.BackfillItems;
import io.mobula.trigger.log.BackfillStore;
import java.time.ZoneOffset;
import java.util.Optional;

/** A backfill, with the parts of its description if its times come from a cron expression. */
record BackfillView(@JsonUnwrapped BackfillStatus status, Optional<CronTimes> times) {
    /** @param range its first and its last date in words */
    record CronTimes(String cron, String zone, String range, boolean newestFirst) {}

    static BackfillView of(BackfillStatus status, BackfillStore store) {
        return new BackfillView(status, store.plan(status.id()).flatMap(plan -> switch (plan.items()) {
            case BackfillItems.Times times -> cronTimes(times, false);
            case BackfillItems.NewestFirst(BackfillItems.Times times) -> cronTimes(times, true);
            case BackfillItems.Partitions _ -> Optional.empty();
        }));
    }

    private static Optional<CronTimes> cronTimes(BackfillItems.Times times, boolean newestFirst) {
        if (!(times.schedule() instanceof Cron cron)) return Optional.empty();
        String zone = cron.zone().equals(ZoneOffset.UTC) ? "UTC" : cron.zone().getId();
        return Optional.of(new CronTimes(cron.expression(), zone, times.range(), newestFirst));
    }
}
