package io.mobula.python.values;

import io.mobula.api.spi.ThisProgram;
import io.mobula.json.JsonErrors;
import io.mobula.json.JsonRules;
import io.mobula.python.PythonException;
import io.mobula.python.PythonValue;
import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.TokenBuffer;

/** Gives a value from Python a Java type, by the rules for JSON. It refuses a value that it would have to change. */
final class ValueBinder {
    private static final JsonMapper MAPPER = JsonRules.ofRoutes()
            .mapper()
            .rebuild()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .addHandler(new EmbeddedValues())
            .addModule(new SimpleModule("python").addDeserializer(String.class, new OnlyText()))
            .build();

    static {
        ThisProgram.resetAtEachEnd(MAPPER::clearCaches);
    }

    private ValueBinder() {}

    /** @param subject names the value in a message */
    static @Nullable Object bind(@Nullable Object value, Type type, String subject) {
        try {
            return convert(value, MAPPER.constructType(type));
        } catch (JacksonException misfit) {
            throw new PythonException(
                    PythonException.Code.PYTHON_VALUE_UNFIT,
                    subject + " is not a "
                            + MAPPER.constructType(type).getRawClass().getSimpleName() + ": "
                            + JsonErrors.ofValue(misfit)
                            + ". Change the value or the Java type. A PythonValue takes any value",
                    null);
        }
    }

    private static @Nullable Object convert(@Nullable Object value, JavaType type) {
        try (TokenBuffer tokens = TokenBuffer.forGeneration()) {
            write(value, tokens);
            try (JsonParser parser = new ExactFloats(tokens.asParser())) {
                return MAPPER.readerFor(type).readValue(parser);
            }
        }
    }

    private static void write(@Nullable Object value, TokenBuffer tokens) {
        switch (value) {
            case null -> tokens.writeNull();
            case Boolean truth -> tokens.writeBoolean(truth);
            case String text -> tokens.writeString(text);
            case BigInteger number -> tokens.writeNumber(number);
            case BigDecimal number -> tokens.writeNumber(number);
            case Double _, Float _ -> tokens.writeNumber(((Number) value).doubleValue());
            case Number whole -> tokens.writeNumber(whole.longValue());
            case List<?> list -> {
                tokens.writeStartArray();
                list.forEach(element -> write(element, tokens));
                tokens.writeEndArray();
            }
            case Map<?, ?> map
            when Tags.hasTextKeys(map) -> {
                tokens.writeStartObject();
                map.forEach((key, element) -> write(element, (TokenBuffer) tokens.writeName((String) key)));
                tokens.writeEndObject();
            }
            default -> tokens.writeEmbeddedObject(value);
        }
    }

    /** Binds the values that JSON has no tokens for. An array of the wanted type is not copied. */
    private static final class EmbeddedValues extends DeserializationProblemHandler {
        @Override
        public @Nullable Object handleUnexpectedToken(
                DeserializationContext context, JavaType type, JsonToken token, JsonParser parser, String message) {
            return token == JsonToken.VALUE_EMBEDDED_OBJECT
                    ? handleWeirdNativeValue(context, type, parser.getEmbeddedObject(), parser)
                    : NOT_HANDLED;
        }

        @Override
        public @Nullable Object handleWeirdNativeValue(
                DeserializationContext context, JavaType type, Object value, JsonParser parser) {
            if (value instanceof PythonValue opaque) throw DatabindException.from(parser, "it is a " + opaque.type());
            if (value instanceof Map<?, ?> map && type.isMapLikeType()) {
                var bound = new LinkedHashMap<@Nullable Object, @Nullable Object>();
                map.forEach((key, element) ->
                        bound.put(convert(key, type.getKeyType()), convert(element, type.getContentType())));
                return type.getRawClass().isInstance(bound) ? bound : NOT_HANDLED;
            }
            if (!value.getClass().isArray() || value instanceof byte[]) return NOT_HANDLED;
            if (type.getRawClass().isInstance(value)) return value;
            return convert(
                    IntStream.range(0, Array.getLength(value))
                            .mapToObj(index -> Array.get(value, index))
                            .toList(),
                    type);
        }
    }

    /** Jackson would take the {@code toString} of an embedded value. */
    private static final class OnlyText extends StdScalarDeserializer<String> {
        OnlyText() {
            super(String.class);
        }

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.hasToken(JsonToken.VALUE_STRING)) return parser.getString();
            return (String) context.handleUnexpectedToken(String.class, parser);
        }
    }

    /** Refuses a whole number that a double or float would round, and a number that would become infinite. */
    private static final class ExactFloats extends JsonParserDelegate {
        ExactFloats(JsonParser parser) {
            super(parser);
        }

        @Override
        public double getDoubleValue() {
            return checked(super.getDoubleValue(), "double");
        }

        @Override
        public float getFloatValue() {
            return (float) checked(super.getFloatValue(), "float");
        }

        private double checked(double nearest, String type) {
            Number sent = getNumberValue();
            boolean isChanged = Double.isInfinite(nearest)
                    ? !sent.equals(nearest)
                    : hasToken(JsonToken.VALUE_NUMBER_INT) && new BigDecimal(nearest).compareTo(getDecimalValue()) != 0;
            if (isChanged) throw DatabindException.from(this, "a " + type + " cannot hold " + sent);
            return nearest;
        }
    }
}
