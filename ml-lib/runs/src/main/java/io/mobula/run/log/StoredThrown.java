package io.mobula.run.log;

import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The stored form of a failure's exception. The methods of {@link Failure} explain the flags.
 *
 * @param types the names of the exception's class and superclasses
 */
record StoredThrown(
        @Field(1) List<String> types,
        @Field(2) String stack,
        @Field(3) Value exception,
        @Field(4) boolean isOfCheck,
        @Field(5) boolean isLasting,
        @Field(6) boolean isOfLostChild,
        @Field(7) boolean isOfMarkedInput,
        @Field(8) OptionalLong retryAfterMillis,
        @Field(9) boolean isOfDrain)
        implements StandIn<Failure.Thrown> {

    static StoredThrown of(Failure.Thrown thrown) {
        var types = new ArrayList<>(thrown.types());
        OptionalLong retryAfter = thrown.retryAfterMillis();
        if (retryAfter.isPresent()) types.remove(Failure.RETRY_AFTER + retryAfter.getAsLong());
        boolean isOfCheck = types.remove(Failure.CHECK);
        boolean isLasting = types.remove(Failure.LASTING);
        boolean isOfLostChild = types.remove(Failure.CHILD);
        boolean isOfMarkedInput = types.remove(Failure.MARKED);
        boolean isOfDrain = types.remove(Failure.DRAINED);
        return new StoredThrown(
                types,
                thrown.stack(),
                thrown.exception(),
                isOfCheck,
                isLasting,
                isOfLostChild,
                isOfMarkedInput,
                retryAfter,
                isOfDrain);
    }

    @Override
    public Failure.Thrown original() {
        var all = new ArrayList<>(types);
        if (isOfCheck) all.add(Failure.CHECK);
        if (isLasting) all.add(Failure.LASTING);
        if (isOfLostChild) all.add(Failure.CHILD);
        if (isOfMarkedInput) all.add(Failure.MARKED);
        if (isOfDrain) all.add(Failure.DRAINED);
        if (retryAfterMillis.isPresent()) all.add(Failure.RETRY_AFTER + retryAfterMillis.getAsLong());
        return new Failure.Thrown(all, stack, exception);
    }
}
