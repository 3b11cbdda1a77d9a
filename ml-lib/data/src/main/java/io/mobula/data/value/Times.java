package io.mobula.data.value;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Period;
import java.time.ZoneOffset;

/** Dates and times as Arrow counts them. DuckDB's {@code infinity} and {@code -infinity} are {@code MAX} and {@code MIN}. */
final class Times {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private Times() {}

    /** The unit of a format such as {@code tsu:UTC} or {@code ttn}. */
    private static long nanosPerTick(String format) {
        return switch (format.charAt(2)) {
            case 's' -> NANOS_PER_SECOND;
            case 'm' -> 1_000_000;
            case 'u' -> 1_000;
            default -> 1;
        };
    }

    static boolean hasZone(String format) {
        return !format.endsWith(":");
    }

    static LocalDate date(int days) {
        if (Math.abs(days) == Integer.MAX_VALUE) return days > 0 ? LocalDate.MAX : LocalDate.MIN;
        return LocalDate.ofEpochDay(days);
    }

    static int days(LocalDate date) {
        if (date.equals(LocalDate.MAX)) return Integer.MAX_VALUE;
        if (date.equals(LocalDate.MIN)) return -Integer.MAX_VALUE;
        if (Math.abs(date.toEpochDay()) >= Integer.MAX_VALUE) throw outOfRange(date);
        return (int) date.toEpochDay();
    }

    static LocalTime time(long ticks, String format) {
        try {
            return LocalTime.ofNanoOfDay(ticks * nanosPerTick(format));
        } catch (DateTimeException e) {
            throw new Mismatch("LocalTime cannot hold the time 24:00. Cast the column to VARCHAR");
        }
    }

    static Object timestamp(long ticks, String format) {
        boolean zoned = hasZone(format);
        if (ticks == Long.MAX_VALUE) return zoned ? Instant.MAX : LocalDateTime.MAX;
        if (ticks == -Long.MAX_VALUE) return zoned ? Instant.MIN : LocalDateTime.MIN;
        long tick = nanosPerTick(format);
        long seconds = Math.floorDiv(ticks, NANOS_PER_SECOND / tick);
        int nanos = (int) (Math.floorMod(ticks, NANOS_PER_SECOND / tick) * tick);
        return zoned
                ? Instant.ofEpochSecond(seconds, nanos)
                : LocalDateTime.ofEpochSecond(seconds, nanos, ZoneOffset.UTC);
    }

    /** @param value a {@code LocalTime}, {@code LocalDateTime} or {@code Instant} */
    static long ticks(Object value, String format) {
        if (value.equals(Instant.MAX) || value.equals(LocalDateTime.MAX)) return Long.MAX_VALUE;
        if (value.equals(Instant.MIN) || value.equals(LocalDateTime.MIN)) return -Long.MAX_VALUE;
        Instant instant = switch (value) {
            case LocalTime time -> Instant.EPOCH.plusNanos(time.toNanoOfDay());
            case LocalDateTime time -> time.toInstant(ZoneOffset.UTC);
            default -> (Instant) value;
        };
        long tick = nanosPerTick(format);
        if (instant.getNano() % tick != 0) throw tooFine(value);
        try {
            return Math.addExact(
                    Math.multiplyExact(instant.getEpochSecond(), NANOS_PER_SECOND / tick), instant.getNano() / tick);
        } catch (ArithmeticException e) {
            throw outOfRange(value);
        }
    }

    /** An interval is two longs: its months and days, and its nanoseconds. A day counts as 24 hours. */
    static Object interval(long monthsAndDays, long nanos) {
        int months = (int) monthsAndDays;
        int days = (int) (monthsAndDays >> Integer.SIZE);
        if (months == 0) return Duration.ofDays(days).plusNanos(nanos);
        if (nanos == 0) return Period.of(0, months, days).normalized();
        throw new Mismatch("an interval has both months and a time of day, as no Java type has. Cast it to VARCHAR");
    }

    static void putInterval(Duration duration, long[] target, int position) {
        if (duration.toNanosPart() % 1_000 != 0) throw tooFine(duration);
        long days = duration.toDays();
        if (days != (int) days) throw outOfRange(duration);
        target[position] = days << Integer.SIZE;
        target[position + 1] = duration.minusDays(days).toNanos();
    }

    private static Mismatch tooFine(Object value) {
        return Mismatch.of(value, "is finer than the column. Cut it, for example with truncatedTo(ChronoUnit.MICROS)");
    }

    private static Mismatch outOfRange(Object value) {
        return Mismatch.of(value, "is outside the range of the column. Store it as a String");
    }
}
