package io.mobula.run.log;

import io.mobula.run.log.Failure.Mark;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.util.List;
import java.util.Optional;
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
        @Field(9) boolean isOfDrain,
        @Field(10) Optional<CommandExit> exit)
        implements StandIn<Failure.Thrown> {

    static StoredThrown of(Failure.Thrown thrown) {
        return new StoredThrown(
                thrown.types(),
                thrown.stack(),
                thrown.exception(),
                thrown.has(Mark.CHECK),
                thrown.has(Mark.LASTING),
                thrown.has(Mark.LOST_CHILD),
                thrown.has(Mark.MARKED_INPUT),
                thrown.retryAfterMillis() == 0 ? OptionalLong.empty() : OptionalLong.of(thrown.retryAfterMillis()),
                thrown.has(Mark.DRAIN),
                thrown.exit());
    }

    @Override
    public Failure.Thrown original() {
        var thrown = new Failure.Thrown(types, stack, exception);
        if (isOfCheck) thrown = thrown.with(Mark.CHECK);
        if (isLasting) thrown = thrown.with(Mark.LASTING);
        if (isOfLostChild) thrown = thrown.with(Mark.LOST_CHILD);
        if (isOfMarkedInput) thrown = thrown.with(Mark.MARKED_INPUT);
        if (isOfDrain) thrown = thrown.with(Mark.DRAIN);
        if (exit.isPresent()) thrown = thrown.with(exit.get());
        return thrown.withRetryAfter(retryAfterMillis.orElse(0));
    }
}
