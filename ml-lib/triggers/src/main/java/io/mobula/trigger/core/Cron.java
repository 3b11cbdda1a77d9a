package io.mobula.trigger.core;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.record.Field;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A cron expression in a time zone.
 *
 * <p>A local time that does not exist fires once, right after the gap; one that exists twice fires the first time. An
 * expression for every hour follows the clock instead, so that it neither pauses nor fires early when the clock changes.
 */
@Field(value = 1, as = StoredCron.class)
public final class Cron implements Schedule {
    private static final int MOST_CHARS = 500;
    private static final long EVERY_HOUR = (1L << 24) - 1;
    private static final Map<String, String> SHORT_FORMS = Map.of(
            "@HOURLY", "0 * * * *",
            "@DAILY", "0 0 * * *",
            "@MIDNIGHT", "0 0 * * *",
            "@WEEKLY", "0 0 * * 0",
            "@MONTHLY", "0 0 1 * *",
            "@YEARLY", "0 0 1 1 *",
            "@ANNUALLY", "0 0 1 1 *");

    private final String expression;
    private final ZoneId zone;
    private final long minutes;
    private final long hours;
    private final CronDays days;

    private Cron(String expression, ZoneId zone) {
        this.expression = expression;
        this.zone = zone;
        String upper = expression.toUpperCase(Locale.ROOT);
        String[] fields = SHORT_FORMS.getOrDefault(upper, upper).split(" ", -1);
        if (fields.length != 5)
            throw new IllegalArgumentException("it needs five fields: minute, hour, day of the month, month and day of"
                    + " the week, such as '30 2 * * MON-FRI'"
                    + (fields.length > 5 ? ". For seconds use an interval" : ""));
        minutes = CronField.MINUTE.values(fields[0]);
        hours = CronField.HOUR.values(fields[1]);
        days = CronDays.parse(fields[2], fields[3], fields[4]);
        if (days.firstFrom(LocalDate.EPOCH).isEmpty())
            throw new IllegalArgumentException(
                    "it never fires, because none of its months has such a day. L is the last day of a month");
    }

    /** Throws {@link IllegalArgumentException} if the text is no cron expression, or if it never fires. */
    public static Cron parse(String expression, ZoneId zone) {
        if (expression.length() > MOST_CHARS)
            throw new IllegalArgumentException("A cron expression has at most " + MOST_CHARS + " characters");
        try {
            return new Cron(expression.strip().replaceAll("\\s+", " "), zone);
        } catch (IllegalArgumentException invalid) {
            throw new IllegalArgumentException(
                    PrintableText.of(
                            "The cron expression '" + expression + "' cannot be used: " + invalid.getMessage()),
                    invalid);
        }
    }

    public String expression() {
        return expression;
    }

    @Override
    public ZoneId zone() {
        return zone;
    }

    @Override
    public long next(long afterMillis) {
        Instant after = Instant.ofEpochMilli(afterMillis);
        return (hours == EVERY_HOUR ? nextOnClock(after) : nextLocalTime(after)).toEpochMilli();
    }

    private Instant nextOnClock(Instant after) {
        ZoneRules rules = zone.getRules();
        for (Instant from = after.plusMillis(1); ; ) {
            ZoneOffset offset = rules.getOffset(from);
            Instant time = matchAfter(LocalDateTime.ofInstant(from.minusMillis(1), offset))
                    .toInstant(offset);
            ZoneOffsetTransition change = rules.nextTransition(from);
            if (change == null || time.isBefore(change.getInstant())) return time;
            from = change.getInstant();
        }
    }

    private Instant nextLocalTime(Instant after) {
        for (LocalDateTime local = LocalDateTime.ofInstant(after, zone); ; ) {
            local = matchAfter(local);
            ZoneOffsetTransition change = zone.getRules().getTransition(local);
            Instant time = change != null && change.isGap()
                    ? change.getInstant()
                    : local.atZone(zone).withEarlierOffsetAtOverlap().toInstant();
            if (time.isAfter(after)) return time;
        }
    }

    private LocalDateTime matchAfter(LocalDateTime after) {
        LocalDate date = days.firstFrom(after.toLocalDate()).orElseThrow();
        if (date.equals(after.toLocalDate())) {
            int minute = lowest(minutes, after.getMinute() + 1);
            if (lowest(hours, after.getHour()) == after.getHour() && minute < 60)
                return date.atTime(after.getHour(), minute);
            int hour = lowest(hours, after.getHour() + 1);
            if (hour < 24) return date.atTime(hour, lowest(minutes, 0));
            date = days.firstFrom(date.plusDays(1)).orElseThrow();
        }
        return date.atTime(lowest(hours, 0), lowest(minutes, 0));
    }

    /** The lowest value of the set that is at least this one; 64 if there is none. */
    private static int lowest(long values, int atLeast) {
        return Long.numberOfTrailingZeros(values & (-1L << atLeast));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Cron cron && expression.equals(cron.expression) && zone.equals(cron.zone);
    }

    @Override
    public int hashCode() {
        return Objects.hash(expression, zone);
    }

    @Override
    public String toString() {
        return "cron " + expression + " (" + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone) + ")";
    }
}
