package io.mobula.notification.log;

import io.mobula.notification.Delivery;
import io.mobula.notification.core.Outbox;
import io.mobula.run.record.Field;
import java.util.List;
import java.util.stream.Stream;

/**
 * The progress of a rule.
 *
 * @param position the cursor in the feed up to which the ends of runs and the retries of steps are recorded
 * @param samples the ids of the samples that users have asked for, and that no process has taken
 * @param deliveries the newest first
 */
public record RuleState(
        @Field(1) long position,
        @Field(2) Outbox outbox,
        @Field(3) List<String> samples,
        @Field(value = 4, as = StoredDelivery.class) List<Delivery> deliveries) {
    static final RuleState NEW = new RuleState(0, Outbox.EMPTY, List.of(), List.of());

    private static final int MOST_DELIVERIES = 10;

    public RuleState at(long transaction) {
        return new RuleState(transaction, outbox, samples, deliveries);
    }

    public RuleState withOutbox(Outbox next) {
        return new RuleState(position, next, samples, deliveries);
    }

    public RuleState withSamples(List<String> ids) {
        return new RuleState(position, outbox, ids, deliveries);
    }

    /** Adds a delivery, which replaces the earlier attempts of its message. */
    public RuleState withDelivery(Delivery latest) {
        Stream<Delivery> others = deliveries.stream().filter(old -> !old.id().equals(latest.id()));
        return new RuleState(
                position,
                outbox,
                samples,
                Stream.concat(Stream.of(latest), others).limit(MOST_DELIVERIES).toList());
    }
}
