package io.mobula.trigger.core;

import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.time.ZoneId;

/** The stored form of a cron schedule. */
record StoredCron(@Field(1) String expression, @Field(2) ZoneId zone) implements StandIn<Cron> {
    static StoredCron of(Cron cron) {
        return new StoredCron(cron.expression(), cron.zone());
    }

    @Override
    public Cron original() {
        return Cron.parse(expression, zone);
    }
}
