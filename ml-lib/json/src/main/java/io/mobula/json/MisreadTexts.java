package io.mobula.json;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JacksonStdImpl;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Refuses texts that Jackson would misread. It takes {@code "null"} for a missing number, {@code ""} for a missing id and
 * {@code "1e400"} for infinity. Of the numeric keys {@code "1"} and {@code "01"}, it keeps only the last.
 */
final class MisreadTexts extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;
    private static final Set<Class<?>> OTHER_TYPES =
            Set.of(Boolean.class, double.class, float.class, UUID.class, Path.class);

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
        Class<?> type = bean.getBeanClass();
        return Number.class.isAssignableFrom(type) || OTHER_TYPES.contains(type) ? new Refusing(usual) : usual;
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer usual) {
        return type.isTypeOrSubTypeOf(Number.class) ? new DistinctKeys(usual) : usual;
    }

    /** With the annotation, Jackson keeps its own way to read the numbers in an {@code Object}. */
    @JacksonStdImpl
    private static final class Refusing extends DelegatingDeserializer {
        Refusing(ValueDeserializer<?> usual) {
            super(usual);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> usual) {
            return new Refusing(usual);
        }

        @Override
        public @Nullable Object deserialize(JsonParser json, DeserializationContext context) {
            if (!json.hasToken(JsonToken.VALUE_STRING)) return super.deserialize(json, context);
            String text = json.getString();
            Object value = super.deserialize(json, context);
            if (value == null || (isInfinite(value) && text.chars().anyMatch(Character::isDigit)))
                throw context.weirdStringException(text, handledType(), "it would become " + value);
            return value;
        }

        private static boolean isInfinite(Object value) {
            return (value instanceof Double wide && wide.isInfinite())
                    || (value instanceof Float narrow && narrow.isInfinite());
        }
    }

    private static final class DistinctKeys extends KeyDeserializer {
        /** The keys of one JSON object. The parser keeps them until that object ends. */
        private record Seen(Set<Object> keys) {}

        private final KeyDeserializer usual;

        DistinctKeys(KeyDeserializer usual) {
            this.usual = usual;
        }

        @Override
        public Object deserializeKey(String text, DeserializationContext context) {
            Object key = usual.deserializeKey(text, context);
            JsonParser json = context.getParser();
            // The parser stands elsewhere if Jackson has buffered the map.
            if (!json.hasToken(JsonToken.PROPERTY_NAME) || !text.equals(json.currentName())) return key;
            if (json.currentValue() == null) json.assignCurrentValue(new Seen(new HashSet<>()));
            if (json.currentValue() instanceof Seen(Set<Object> keys) && !keys.add(key))
                throw context.weirdKeyException(key.getClass(), text, "the key " + key + " occurs twice");
            return key;
        }
    }
}
