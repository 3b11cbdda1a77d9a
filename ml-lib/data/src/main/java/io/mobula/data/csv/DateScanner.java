package io.mobula.data.csv;

import io.mobula.data.csv.DateSpelling.Moment;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.Month;
import java.time.Year;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Reads the usual spellings of dates: {@code 2024-01-31}, {@code 2024/01/31}, {@code 31.01.2024}, {@code 1/31/2024},
 * {@code 31 Jan 2024} and {@code January 31, 2024}, each with an optional time and offset. It runs for most cells of a
 * file, so it uses no regular expressions.
 */
final class DateScanner {
    enum Order {
        DAY_FIRST,
        MONTH_FIRST,
        /** Dates such as 1/2/2024 are not read. */
        UNKNOWN
    }

    private static final int NONE = -1;
    private static final int MIN_CHARS = 8;
    private static final int NANO_DIGITS = 9;
    private static final Month[] MONTHS = Month.values();
    private static final String SQL_SHAPE = "0000-00-00 00:00:00";
    private static final int DATE_CHARS = 10;

    private final String text;
    private int at;

    private DateScanner(String text) {
        this.text = text;
    }

    static @Nullable Moment parse(String text, Order order) {
        if (text.length() < MIN_CHARS) return null;
        if (hasSqlShape(text)) return parseSql(text);
        var scanner = new DateScanner(text);
        LocalDate date = scanner.date(order);
        if (date == null) return null;
        if (scanner.at == text.length()) return new Moment(date, null, null);
        try {
            LocalTime time = scanner.take("T") || scanner.take(", ") || scanner.take(" ") ? scanner.time() : null;
            ZoneOffset offset = scanner.offset();
            return time != null && scanner.at == text.length() ? new Moment(date, time, offset) : null;
        } catch (DateTimeException outOfRange) {
            return null;
        }
    }

    /** Whether the text is like 2024-01-31 or 2024-01-31 12:00:00. Most large files have these, so they have a shortcut. */
    static boolean hasSqlShape(String text) {
        if (text.length() != DATE_CHARS && text.length() != SQL_SHAPE.length()) return false;
        for (int i = 0; i < text.length(); i++) {
            char sign = text.charAt(i);
            if (SQL_SHAPE.charAt(i) != (sign >= '0' && sign <= '9' ? '0' : sign)) return false;
        }
        return true;
    }

    /** For a text that {@link #hasSqlShape}. Null if no such day or time exists. */
    static @Nullable Moment parseSql(String text) {
        LocalDate date = date(100 * pair(text, 0) + pair(text, 2), pair(text, 5), pair(text, 8));
        if (date == null) return null;
        if (text.length() == DATE_CHARS) return new Moment(date, null, null);
        try {
            return new Moment(date, LocalTime.of(pair(text, 11), pair(text, 14), pair(text, 17)), null);
        } catch (DateTimeException outOfRange) {
            return null;
        }
    }

    private static int pair(String digits, int from) {
        return 10 * (digits.charAt(from) - '0') + digits.charAt(from + 1) - '0';
    }

    private @Nullable LocalDate date(Order order) {
        int first = number(1, 4);
        if (first == NONE) {
            int month = month();
            int day = month != NONE && (take(". ") || take(" ")) ? number(1, 2) : NONE;
            return take(", ") || take(" ") ? date(number(4, 4), month, day) : null;
        }
        boolean yearFirst = at == 4;
        String sign = take(". ") || take(" ") ? " " : take("-") ? "-" : take("/") ? "/" : take(".") ? "." : null;
        if (sign == null) return null;
        int named = month();
        int second = named != NONE ? named : sign.equals(" ") ? NONE : number(1, 2);
        if (!take(sign)) return null;
        if (yearFirst) return date(first, second, number(1, 2));
        if (named != NONE || order == Order.DAY_FIRST) return date(number(4, 4), second, first);
        return order == Order.MONTH_FIRST ? date(number(4, 4), first, second) : null;
    }

    private static @Nullable LocalDate date(int year, int month, int day) {
        boolean exists = year > 0
                && month > 0
                && month <= MONTHS.length
                && day > 0
                && day <= Month.of(month).length(Year.isLeap(year));
        return exists ? LocalDate.of(year, month, day) : null;
    }

    /** Failure: {@code DateTimeException} if a part is missing or too large. */
    private LocalTime time() {
        int hour = number(1, 2);
        int minute = take(":") ? number(2, 2) : NONE;
        int second = 0;
        int nanos = 0;
        if (take(":")) {
            second = number(2, 2);
            if (take(".") || take(",")) {
                int start = at;
                nanos = number(1, NANO_DIGITS);
                for (int digits = at - start; digits < NANO_DIGITS; digits++) nanos *= 10;
            }
        }
        boolean afternoon = take(" PM") || take("PM");
        if (afternoon || take(" AM") || take("AM"))
            hour = hour < 1 || hour > 12 ? NONE : hour % 12 + (afternoon ? 12 : 0);
        return LocalTime.of(hour, minute, second, nanos);
    }

    /** Null if the text is not a time of day. */
    static @Nullable LocalTime parseTime(String text) {
        var scanner = new DateScanner(text);
        try {
            LocalTime time = scanner.time();
            return scanner.at == text.length() ? time : null;
        } catch (DateTimeException outOfRange) {
            return null;
        }
    }

    private @Nullable ZoneOffset offset() {
        if (at == text.length()) return null;
        if (take("Z") || take(" UTC") || take(" GMT")) return ZoneOffset.UTC;
        ZoneOffset offset = ZoneOffset.of(text.substring(at).stripLeading());
        at = text.length();
        return offset;
    }

    /** An English name of a month, whole or as three letters. */
    private int month() {
        if (at == text.length() || !Character.isLetter(text.charAt(at))) return NONE;
        for (Month month : MONTHS) {
            if (!text.regionMatches(true, at, month.name(), 0, 3)) continue;
            if (!take(month.name()) && !take("Sept")) at += 3;
            return month.getValue();
        }
        return NONE;
    }

    private int number(int minDigits, int maxDigits) {
        int end = NumberSpelling.digits(text, at);
        if (end - at < minDigits || end - at > maxDigits) return NONE;
        int number = 0;
        while (at < end) number = 10 * number + text.charAt(at++) - '0';
        return number;
    }

    private boolean take(String word) {
        boolean found = text.regionMatches(true, at, word, 0, word.length());
        if (found) at += word.length();
        return found;
    }
}
