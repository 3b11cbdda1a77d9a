package io.mobula.run.partition;

import io.mobula.run.record.Field;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Partitions by time. They are numbered from 0, and each ends where the next begins. So a day has 23 or 25 hours when
 * the clocks change.
 *
 * @param last a day of the last partition; empty if there is no end
 */
@Field(1)
public record Periods(
        @Field(1) Unit unit,
        @Field(value = 2, as = StoredDate.class) LocalDate first,
        @Field(value = 3, as = StoredDate.class) Optional<LocalDate> last,
        @Field(4) ZoneId zone)
        implements PartitionSet {
    private static final long HOUR_MILLIS = 3_600_000;
    private static final DateTimeFormatter HOUR = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHXX", Locale.ROOT);

    /** The order is stored. */
    public enum Unit {
        HOURS,
        DAYS,
        WEEKS,
        MONTHS
    }

    /** The number of the period that contains this time. It is negative before the first. */
    public long indexAt(long millis) {
        LocalDate day = LocalDate.ofInstant(Instant.ofEpochMilli(millis), zone);
        return switch (unit) {
            case HOURS -> Math.floorDiv(millis - midnight(first), HOUR_MILLIS);
            case DAYS -> ChronoUnit.DAYS.between(first, day);
            case WEEKS -> Math.floorDiv(ChronoUnit.DAYS.between(first, day), 7);
            case MONTHS -> ChronoUnit.MONTHS.between(YearMonth.from(first), YearMonth.from(day));
        };
    }

    boolean beginsAt(long millis) {
        return start(indexAt(millis)) == millis;
    }

    public long midnight(LocalDate day) {
        return day.atStartOfDay(zone).toInstant().toEpochMilli();
    }

    private long start(long index) {
        return unit == Unit.HOURS ? midnight(first) + index * HOUR_MILLIS : midnight(firstDay(index));
    }

    private LocalDate firstDay(long index) {
        return first.plus(index, ChronoUnit.valueOf(unit.name()));
    }

    /** The key of an hour has its offset, because a local hour may occur twice. */
    public String key(long index) {
        return switch (unit) {
            case HOURS -> HOUR.format(Instant.ofEpochMilli(start(index)).atZone(zone));
            case DAYS, WEEKS -> firstDay(index).toString();
            case MONTHS -> YearMonth.from(firstDay(index)).toString();
        };
    }

    /** The keys from one number to before another, as far as such partitions exist or will exist. */
    public List<String> keys(long from, long until) {
        return LongStream.range(Math.max(0, from), Math.min(until, count()))
                .mapToObj(this::key)
                .toList();
    }

    private long count() {
        return last.map(day -> indexAt(midnight(day.plusDays(1)) - 1) + 1).orElse(Long.MAX_VALUE);
    }

    /** The number of partitions whose periods have ended. */
    public long ended(long nowMillis) {
        return Math.clamp(indexAt(nowMillis), 0, count());
    }

    /** Empty outside the first and the last partition. */
    public Optional<StoredPartition> at(long millis) {
        return partition(indexAt(millis));
    }

    /** Empty if no partition has exactly this key. */
    public Optional<StoredPartition> find(String key) {
        try {
            long millis = switch (unit) {
                // Where the clocks move by half an hour, a period begins within the hour of its key.
                case HOURS -> OffsetDateTime.parse(key, HOUR).toInstant().toEpochMilli() + HOUR_MILLIS - 1;
                case DAYS, WEEKS -> midnight(LocalDate.parse(key));
                case MONTHS -> midnight(YearMonth.parse(key).atDay(1));
            };
            long index = unit == Unit.DAYS ? ChronoUnit.DAYS.between(first, LocalDate.parse(key)) : indexAt(millis);
            return partition(index).filter(found -> found.key().equals(key));
        } catch (DateTimeException | ArithmeticException malformed) {
            return Optional.empty();
        }
    }

    private Optional<StoredPartition> partition(long index) {
        if (index < 0 || index >= count()) return Optional.empty();
        var span = new StoredPartition.Span(start(index), start(index + 1), zone.getId());
        return Optional.of(new StoredPartition(key(index), Optional.of(span)));
    }

    @Override
    public String toString() {
        return unit.name().toLowerCase(Locale.ROOT) + " from " + key(0)
                + last.map(_ -> " to " + key(count() - 1)).orElse("")
                + " (" + (zone.normalized().equals(ZoneOffset.UTC) ? "UTC" : zone) + ")";
    }
}
