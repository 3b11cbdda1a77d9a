package io.mobula.trigger.core;

import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days on which a cron expression fires.
 *
 * @param days a bit for each day of the month; bit 0 stands for the last day
 * @param weekdays bit {@code 7 * week + weekday}, where week 0 means every week, 1 to 5 that week of the month, and 6
 *     the last
 * @param needsBoth whether a date must match both {@code days} and {@code weekdays}, and not only one of them
 */
record CronDays(long days, long months, long weekdays, boolean needsBoth) {
    private static final int LAST_WEEK = 6;
    private static final Pattern OF_WEEK = Pattern.compile("(\\d|[A-Z]{3})(?:#([1-5])|L)");

    /** Source: crontab(5). If neither kind of day begins with a star, a date needs to match only one. */
    static CronDays parse(String days, String months, String weekdays) {
        long dayBits = 0;
        for (String part : days.split(",", -1)) dayBits |= part.equals("L") ? 1 : CronField.DAY.valuesOfPart(part);
        long weekdayBits = 0;
        for (String part : weekdays.split(",", -1)) weekdayBits |= weekdays(part);
        return new CronDays(dayBits, CronField.MONTH.values(months), weekdayBits, isStar(days) || isStar(weekdays));
    }

    private static long weekdays(String part) {
        Matcher special = OF_WEEK.matcher(part);
        if (!special.matches()) return CronField.WEEKDAY.valuesOfPart(part);
        int week = special.group(2) == null ? LAST_WEEK : Integer.parseInt(special.group(2));
        return 1L << (7 * week + CronField.WEEKDAY.normal(CronField.WEEKDAY.value(special.group(1))));
    }

    private static boolean isStar(String field) {
        return field.startsWith("*") || field.startsWith("?");
    }

    /** The first matching date that is not before this one; empty if there is none. */
    Optional<LocalDate> firstFrom(LocalDate from) {
        // The rarest date, 29 February on a given weekday, comes at least every 40 years.
        LocalDate end = from.plusYears(41);
        for (LocalDate date = from; date.isBefore(end); ) {
            if (!has(months, date.getMonthValue()))
                date = date.withDayOfMonth(1).plusMonths(1);
            else if (matches(date)) return Optional.of(date);
            else date = date.plusDays(1);
        }
        return Optional.empty();
    }

    private boolean matches(LocalDate date) {
        int day = date.getDayOfMonth();
        int weekday = date.getDayOfWeek().getValue() % 7;
        boolean byDay = has(days, day) || (has(days, 0) && day == date.lengthOfMonth());
        boolean byWeekday = has(weekdays, weekday)
                || has(weekdays, 7 * ((day + 6) / 7) + weekday)
                || (has(weekdays, 7 * LAST_WEEK + weekday) && day + 7 > date.lengthOfMonth());
        return needsBoth ? byDay && byWeekday : byDay || byWeekday;
    }

    private static boolean has(long bits, int value) {
        return (bits & (1L << value)) != 0;
    }
}
