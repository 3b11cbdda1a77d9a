package io.mobula.json;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAccessor;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;

/**
 * Refuses times that Jackson would misread. It takes all digits for seconds since 1970, also the date {@code "20260301"}
 * and the milliseconds of JavaScript, and it drops the date before a time of day. Too many seconds overflow.
 */
final class MisreadTimes extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;
    private static final Set<Class<?>> TYPES =
            Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, LocalTime.class, Duration.class);
    private static final Pattern DATE_AND_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.*");
    private static final Pattern DIGITS_OF_DATE = Pattern.compile("\\d{4}|\\d{6}|\\d{8}");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+(\\.\\d*)?([eE][-+]?\\d+)?");
    private static final Pattern DECIMAL_OF_19_DIGITS = Pattern.compile("-?\\d{19,}\\.\\d*");
    private static final BigDecimal TOO_MANY_SECONDS = BigDecimal.TWO.pow(63);

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
        return TYPES.contains(bean.getBeanClass()) ? new CheckedDeserializer(usual, MisreadTimes::read) : usual;
    }

    private static @Nullable Object read(ValueDeserializer<?> usual, JsonParser json, DeserializationContext context) {
        boolean isText = json.hasToken(JsonToken.VALUE_STRING);
        String given = json.getString().trim();
        if (overflows(json, given)) throw context.weirdStringException(given, usual.handledType(), "it is too large");
        Object time = usual.deserialize(json, context);
        boolean isMisread = time instanceof LocalTime
                ? DATE_AND_TIME.matcher(given).matches()
                : (isMillenniaAway(given)
                                || (isText && DIGITS_OF_DATE.matcher(given).matches()))
                        && wasReadAsSeconds(given, time);
        if (isMisread) throw context.weirdStringException(given, usual.handledType(), "it would become " + time);
        return time;
    }

    /** Jackson takes a decimal for seconds, and keeps only their lowest 64 bits. */
    private static boolean overflows(JsonParser json, String given) {
        if (json.hasToken(JsonToken.VALUE_NUMBER_FLOAT))
            return json.getDecimalValue().abs().compareTo(TOO_MANY_SECONDS) >= 0;
        return DECIMAL_OF_19_DIGITS.matcher(given).matches();
    }

    private static boolean isMillenniaAway(String given) {
        return NUMBER.matcher(given).matches() && Math.abs(Double.parseDouble(given)) >= 1e11;
    }

    /** False if the field declares a pattern, or another unit. */
    private static boolean wasReadAsSeconds(String given, @Nullable Object time) {
        return time instanceof TemporalAccessor read
                && Instant.from(read).getEpochSecond() == (long) Double.parseDouble(given);
    }
}
