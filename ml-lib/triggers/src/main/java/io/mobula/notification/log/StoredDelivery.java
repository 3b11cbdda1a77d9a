package io.mobula.notification.log;

import io.mobula.notification.Delivery;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.time.Instant;

/** The stored form of a delivery. */
record StoredDelivery(
        @Field(1) String id,
        @Field(2) Instant time,
        @Field(3) String subject,
        @Field(4) Delivery.Outcome outcome,
        @Field(5) int attempts,
        @Field(6) String detail)
        implements StandIn<Delivery> {
    static StoredDelivery of(Delivery one) {
        return new StoredDelivery(one.id(), one.time(), one.subject(), one.outcome(), one.attempts(), one.detail());
    }

    @Override
    public Delivery original() {
        return new Delivery(id, time, subject, outcome, attempts, detail);
    }
}
