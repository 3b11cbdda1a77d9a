package io.mobula.run.progress;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** The stored form of one of the {@link PlainValues}. Exactly one field is present. */
public record StoredPlainValue(
        @Field(1) OptionalLong whole,
        @Field(2) OptionalDouble real,
        @Field(3) Optional<String> text) implements StandIn<Object> {
    static StoredPlainValue of(Object value) {
        return new StoredPlainValue(
                value instanceof Long whole ? OptionalLong.of(whole) : OptionalLong.empty(),
                value instanceof Double real ? OptionalDouble.of(real) : OptionalDouble.empty(),
                value instanceof Long || value instanceof Double ? Optional.empty() : Optional.of((String) value));
    }

    @Override
    public Object original() {
        if (whole.isPresent()) return whole.getAsLong();
        if (real.isPresent()) return real.getAsDouble();
        return text.orElseThrow(() -> new UnreadableRecord("it has a value of an unknown kind"));
    }
}
