package io.mobula.workflow.file.expression;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.yaml.Spelling;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and shifts times. Each method throws {@link IllegalArgumentException} for a wrong text. */
public final class Times {
    private static final Pattern DISTANCE = Pattern.compile("([-+]?\\d{1,6})(s|m|h|d|w|mo|y)");
    private static final Map<String, ChronoUnit> UNITS = Map.of(
            "s", ChronoUnit.SECONDS,
            "m", ChronoUnit.MINUTES,
            "h", ChronoUnit.HOURS,
            "d", ChronoUnit.DAYS,
            "w", ChronoUnit.WEEKS,
            "mo", ChronoUnit.MONTHS,
            "y", ChronoUnit.YEARS);

    private Times() {}

    public static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException unknown) {
            String advice = Spelling.advice(name, new TreeSet<>(ZoneId.getAvailableZoneIds()), "zones");
            throw new IllegalArgumentException(
                    quote(name) + " is not a time zone. "
                            + (advice.endsWith("?") ? advice : "Write one such as UTC or Europe/Berlin"),
                    unknown);
        }
    }

    static String format(ZonedDateTime time, String pattern) {
        String letters = pattern.replaceAll("'[^']*'", "");
        // These are valid, but give wrong dates: Y is the year of the week, and D the day of the year.
        if (letters.contains("%") || (letters.contains("M") && (letters.contains("Y") || letters.contains("D"))))
            throw new IllegalArgumentException("the pattern " + quote(pattern)
                    + " would give wrong dates. Use the letters of 'yyyy-MM-dd HH:mm:ss'");
        try {
            return DateTimeFormatter.ofPattern(pattern, Locale.UK).format(time); // weeks as in ISO 8601
        } catch (IllegalArgumentException | DateTimeException malformed) {
            throw new IllegalArgumentException(
                    quote(pattern) + " is not a pattern such as 'yyyy-MM-dd HH:mm:ss': " + malformed.getMessage(),
                    malformed);
        }
    }

    /** Days and longer units follow the calendar of the time's zone, so a day may have 23 or 25 hours. */
    static Instant shift(ZonedDateTime time, String distance) {
        Matcher parts = DISTANCE.matcher(distance);
        if (!parts.matches())
            throw new IllegalArgumentException(
                    quote(distance) + " is not a distance such as '-1d'. The units are s, m, h, d, w, mo and y");
        return time.plus(Long.parseLong(parts.group(1)), UNITS.get(parts.group(2)))
                .toInstant();
    }
}
