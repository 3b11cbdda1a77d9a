package io.mobula.json;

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
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Refuses times that Jackson would misread. It takes all digits for seconds since 1970, also the date {@code "20260301"}
 * and the milliseconds of JavaScript, and it drops the date before a time of day.
 */
final class MisreadTimes extends ValueDeserializerModifier {
    private static final long serialVersionUID = 1L;
    private static final Set<Class<?>> TYPES =
            Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class, LocalTime.class);
    private static final Pattern DATE_AND_TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT.*");
    private static final Pattern DIGITS_OF_DATE = Pattern.compile("\\d{4}|\\d{6}|\\d{8}");
    private static final Pattern DIGITS_AFTER_YEAR_5000 = Pattern.compile("\\d{12,}(\\.\\d*)?");

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> usual) {
        return TYPES.contains(bean.getBeanClass()) ? new Refusing(usual) : usual;
    }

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
            boolean isText = json.hasToken(JsonToken.VALUE_STRING);
            String given = json.getString().trim();
            Object time = super.deserialize(json, context);
            boolean isMisread = time instanceof LocalTime
                    ? DATE_AND_TIME.matcher(given).matches()
                    : (DIGITS_AFTER_YEAR_5000.matcher(given).matches()
                                    || (isText && DIGITS_OF_DATE.matcher(given).matches()))
                            && wasReadAsSeconds(given, time);
            if (isMisread) throw context.weirdStringException(given, handledType(), "it would become " + time);
            return time;
        }

        /** False if the field declares a pattern, or another unit. */
        private static boolean wasReadAsSeconds(String given, @Nullable Object time) {
            return time instanceof TemporalAccessor read
                    && Instant.from(read).getEpochSecond() == (long) Double.parseDouble(given);
        }
    }
}
