package io.mobula.trigger.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import io.mobula.trigger.Firing;
import java.time.Instant;

/** The stored form of an entry in a trigger's history. */
record StoredFiring(
        @Field(1) Instant time,
        @Field(2) String cause,
        @Field(3) Firing.Outcome outcome,
        @Field(4) String run) implements StandIn<Firing> {
    static StoredFiring of(Firing firing) {
        return new StoredFiring(firing.time(), firing.cause(), firing.outcome(), firing.run());
    }

    @Override
    public Firing original() {
        return new Firing(time, cause, outcome, run);
    }
}
