package io.mobula.json;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.type.ArrayType;

/**
 * Refuses texts that Jackson would misread. It takes {@code "null"} for a missing number, {@code ""} for a missing id and
 * {@code "1e400"} for infinity, and rounds a quoted decimal for a {@code Number}. Of the numeric keys {@code "1"} and {@code "01"}, it keeps only the last.
 */
final class MisreadTexts extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;
    private static final Set<Class<?>> OTHER_TYPES =
            Set.of(Boolean.class, double.class, float.class, UUID.class, Path.class);
    private static final Set<Class<?>> ARRAYS = Set.of(float[].class, double[].class);

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
        Class<?> type = bean.getBeanClass();
        return Number.class.isAssignableFrom(type) || OTHER_TYPES.contains(type)
                ? new CheckedDeserializer(usual, MisreadTexts::read)
                : usual;
    }

    @Override
    public ValueDeserializer<?> modifyArrayDeserializer(
            DeserializationConfig config, ArrayType type, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
        if (!ARRAYS.contains(type.getRawClass())) return usual;
        JavaType element = type.getContentType();
        return new CheckedDeserializer(
                usual,
                (array, json, context) -> array.deserialize(new CheckedElements(json, element, context), context));
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer usual) {
        return type.isTypeOrSubTypeOf(Number.class) ? new DistinctKeys(usual) : usual;
    }

    private static @Nullable Object read(ValueDeserializer<?> usual, JsonParser json, DeserializationContext context) {
        if (!json.hasToken(JsonToken.VALUE_STRING)) return usual.deserialize(json, context);
        String text = json.getString();
        Object value = usual.deserialize(json, context);
        if (value == null || (isInfinite(value) && hasDigits(text)))
            throw context.weirdStringException(text, usual.handledType(), "it would become " + value);
        if (usual.handledType() != Number.class || !(value instanceof Double nearest) || !hasDigits(text)) return value;
        try {
            var written = new BigDecimal(text.trim());
            return ExactNumbers.hasAllDigits(nearest, written) ? value : written;
        } catch (NumberFormatException noDecimal) {
            throw context.weirdStringException(text, Number.class, "it would become " + value);
        }
    }

    private static boolean hasDigits(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    private static boolean isInfinite(Object value) {
        return (value instanceof Double wide && wide.isInfinite())
                || (value instanceof Float narrow && narrow.isInfinite());
    }

    /** Jackson reads the elements of a primitive array without their deserializer, so this parser passes quoted elements to that deserializer. */
    private static final class CheckedElements extends JsonParserDelegate {
        private final JavaType element;
        private final DeserializationContext context;

        CheckedElements(JsonParser json, JavaType element, DeserializationContext context) {
            super(json);
            this.element = element;
            this.context = context;
        }

        @Override
        public JsonToken nextToken() {
            JsonToken token = super.nextToken();
            if (token == JsonToken.VALUE_STRING) {
                var _ = context.<Object>readValue(delegate, element);
            }
            return token;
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
