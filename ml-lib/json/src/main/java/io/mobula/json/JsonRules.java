package io.mobula.json;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.deser.jdk.NumberDeserializers;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.LogicalType;

/**
 * The rules by which JSON becomes a user's type. All of them refuse a value that would have to be rounded or guessed,
 * such as a fraction for a whole number, or an empty text for a number. Routes and runs also refuse a repeated or unknown
 * field, and a number for an enum or a boolean.
 *
 * <p>Cost: an instance caches its analysis of each class, so keep it in a constant.
 */
public final class JsonRules {
    private final JsonMapper mapper;

    private JsonRules(JsonMapper.Builder builder) {
        this.mapper = builder.build();
    }

    /** For requests to routes. A field of a reference type may be missing, and a text must be in quotes. */
    public static JsonRules ofRoutes() {
        return new JsonRules(strict().withCoercionConfig(
                        LogicalType.Textual,
                        text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                                .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail)));
    }

    /** For the inputs and signals of runs. A record needs all its fields, because a run stores what it was given. */
    public static JsonRules ofRuns() {
        return new JsonRules(strict().enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .enable(JsonNodeFeature.USE_BIG_DECIMAL_FOR_FLOATS));
    }

    /**
     * For artifacts, which Jackson has written. Their class may have lost fields since. Its annotations may write a field
     * twice, a field that it does not read, or a number for an enum or a boolean.
     */
    public static JsonRules ofArtifacts() {
        return new JsonRules(exact().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES));
    }

    /** Writes a value that Mobula reads again, such as an artifact. Unlike in an answer, a time keeps the name of its zone. */
    public static ObjectWriter writerForStorage() {
        return Storage.MAPPER.writer();
    }

    /** Is loaded when the first value is stored. */
    private static final class Storage {
        static final JsonMapper MAPPER = JsonMapper.builder()
                .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                .addModule(Jackson2Annotations.refusal())
                .build();
    }

    /** Forgets the classes that {@link #writerForStorage} has written. */
    public static void clearStorageCaches() {
        Storage.MAPPER.clearCaches();
    }

    /** For text that people and other programs write. */
    private static JsonMapper.Builder strict() {
        return exact().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .withCoercionConfig(
                        LogicalType.Boolean,
                        truth -> truth.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail));
    }

    private static JsonMapper.Builder exact() {
        // Strings may have any length, because each caller limits the size of the whole text.
        var constraints = StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE);
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(constraints.build())
                        .build())
                .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .withCoercionConfig(LogicalType.Boolean, JsonRules::refuseEmptyText)
                .withCoercionConfig(LogicalType.Integer, JsonRules::refuseEmptyText)
                .withCoercionConfig(LogicalType.Float, JsonRules::refuseEmptyText)
                .disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                // Otherwise a date would drop a time of day, a local time its zone, and 20260301 would count days.
                .defaultLeniency(false)
                .annotationIntrospector(new YearPatterns())
                .addModule(Jackson2Annotations.refusal())
                .addModule(new SimpleModule("times").setDeserializerModifier(new MisreadTimes()))
                .addModule(new SimpleModule()
                        .setDeserializerModifier(new MisreadTexts())
                        .addDeserializer(byte.class, new SignedByte(byte.class, (byte) 0))
                        .addDeserializer(Byte.class, new SignedByte(Byte.class, null)));
    }

    private static void refuseEmptyText(MutableCoercionConfig type) {
        type.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail).setAcceptBlankAsEmpty(true);
    }

    /** @param type a class, a generic type or a {@link JavaType} */
    public JsonBinder binder(Type type) {
        return new JsonBinder(mapper.readerFor(mapper.constructType(type)), false);
    }

    /** For trees and for the analysis of types. Read values with a {@link #binder}, which also checks their numbers. */
    public JsonMapper mapper() {
        return mapper;
    }

    /** Failure: {@link JacksonException} if JSON cannot represent the value, such as NaN. */
    public byte[] write(@Nullable Object value) {
        var out = new ByteArrayOutputStream(256);
        try (JsonGenerator json = new FiniteNumbers(new DistinctKeys(mapper.createGenerator(out)))) {
            mapper.writeValue(json, value);
        }
        return out.toByteArray();
    }

    /** Jackson would read 200 as -56. */
    private static final class SignedByte extends NumberDeserializers.ByteDeserializer {
        SignedByte(Class<Byte> type, @Nullable Byte ofNull) {
            super(type, ofNull);
        }

        @Override
        public @Nullable Byte deserialize(JsonParser json, DeserializationContext context) {
            Byte value = super.deserialize(json, context);
            if (value != null && value < 0 && !json.getString().contains("-"))
                throw new InputCoercionException(json, "out of range", json.currentToken(), byte.class);
            return value;
        }
    }
}
