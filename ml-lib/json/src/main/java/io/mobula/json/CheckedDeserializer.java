package io.mobula.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JacksonStdImpl;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/** Adds a check to one of Jackson's deserializers. With the annotation, Jackson keeps its own way to read the numbers in an {@code Object}. */
@JacksonStdImpl
final class CheckedDeserializer extends DelegatingDeserializer {
    interface Check {
        /** Reads the value with the usual deserializer, and throws if that misreads it. */
        @Nullable
        Object read(ValueDeserializer<?> usual, JsonParser json, DeserializationContext context);
    }

    private final Check check;

    CheckedDeserializer(ValueDeserializer<?> usual, Check check) {
        super(usual);
        this.check = check;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
        return new CheckedDeserializer(usual, check);
    }

    @Override
    public @Nullable Object deserialize(JsonParser json, DeserializationContext context) {
        return check.read(_delegatee, json, context);
    }
}
