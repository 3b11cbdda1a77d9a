package io.mobula.data.csv;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQueries;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Reads dates, with or without a time, in one order of day and month, or by a pattern. */
final class DateSpelling {
    static final DateSpelling DAY_FIRST = new DateSpelling(CsvOptions.DAY_FIRST);
    static final DateSpelling MONTH_FIRST = new DateSpelling(CsvOptions.MONTH_FIRST);

    private static final int MAX_CHARS = 80;

    record Moment(
            LocalDate date,
            @Nullable LocalTime time,
            @Nullable ZoneOffset offset) {}

    private final DateScanner.Order order;
    private final @Nullable DateTimeFormatter pattern;

    /** @param option the value of the option {@code dates} */
    DateSpelling(String option) {
        order = switch (option) {
            case CsvOptions.DAY_FIRST -> DateScanner.Order.DAY_FIRST;
            case CsvOptions.MONTH_FIRST -> DateScanner.Order.MONTH_FIRST;
            default -> DateScanner.Order.UNKNOWN;
        };
        pattern = order == DateScanner.Order.UNKNOWN ? compile(option) : null;
    }

    private static DateTimeFormatter compile(String text) {
        DateTimeFormatter pattern = new DateTimeFormatterBuilder()
                .parseCaseInsensitive()
                .appendPattern(text)
                .parseDefaulting(ChronoField.ERA, 1)
                .toFormatter(Locale.ENGLISH)
                .withResolverStyle(ResolverStyle.STRICT);
        ZonedDateTime example = ZonedDateTime.parse("2024-11-25T13:14:15+01:00[Europe/Paris]");
        Moment read = parse(pattern.format(example), pattern);
        boolean hasHour = text.replaceAll("'[^']*'", "").matches(".*[hHkK].*");
        if (read == null || (hasHour && read.time() == null))
            throw new IllegalArgumentException("The pattern gives no whole date or time");
        return pattern;
    }

    /** Whether SQL reads this date as {@link #parse} does. */
    boolean isAsInSql(String text) {
        return pattern == null && DateScanner.hasSqlShape(text);
    }

    /** Null if the text is no date. */
    @Nullable
    Moment parse(String text) {
        if (text.length() > MAX_CHARS) return null;
        Moment moment = pattern == null ? null : parse(text, pattern);
        return moment != null ? moment : DateScanner.parse(text, order);
    }

    private static @Nullable Moment parse(String text, DateTimeFormatter pattern) {
        try {
            TemporalAccessor fields = pattern.parse(text);
            LocalDate date = LocalDate.from(fields);
            LocalTime time = fields.query(TemporalQueries.localTime());
            boolean zoned = time != null && fields.query(TemporalQueries.zone()) != null;
            return new Moment(date, time, zoned ? ZonedDateTime.from(fields).getOffset() : null);
        } catch (DateTimeException other) {
            return null;
        }
    }
}
