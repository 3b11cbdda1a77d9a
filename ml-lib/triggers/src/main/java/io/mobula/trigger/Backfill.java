package io.mobula.trigger;

import io.mobula.api.CheckReturnValue;
import io.mobula.api.spi.PrintableText;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A series of runs for past times or for partitions. {@link Backfills#start} starts it.
 *
 * {@snippet :
 * Backfill march = Backfill.ofDates("nights", LocalDate.of(2026, 3, 1), LocalDate.of(2026, 3, 31))
 *         .only(Backfill.Only.MISSING)
 *         .concurrency(4);
 * }
 *
 * <p>Failure: {@link IllegalArgumentException} for a value that cannot be used. Thread safety: immutable.
 */
@CheckReturnValue
public final class Backfill {
    private static final int MOST_PARTITIONS = 10_000;
    private static final int MOST_PARTITION_CHARS = 80;
    private static final int MOST_CONCURRENCY = 256;

    /**
     * The times or partitions that get a run. With each choice, one whose run is under way is included: the backfill counts the
     * end of that run or, if it has another input, starts its own afterwards. {@link #ALL} does that also for another version.
     *
     * <p>The runs of a trigger that was renamed or removed count if they have the backfill's input. In a workflow with
     * several schedules, they must also have the exact time.
     */
    public enum Only {
        /** All, also those that have succeeded before. */
        ALL,
        /**
         * The times or names without a run. A run that was deleted counts as missing. If the workflow produces assets with such
         * partitions, runs do not count: a {@link io.mobula.workflow.Refresh} makes the missing and stale partitions.
         */
        MISSING,
        /** The times or names whose latest run has failed or was cancelled. */
        FAILED,
        /** Both. For assets with partitions, the same as {@link #MISSING}. */
        MISSING_OR_FAILED
    }

    /** The items as the user has given them. */
    sealed interface Range {}

    /** Each end is a {@link LocalDate}, a {@link LocalDateTime} or an {@link Instant}, and is included. */
    record Dates(Temporal first, Temporal last, Optional<ZoneId> zone, boolean isNewestFirst) implements Range {}

    record Partitions(List<String> names) implements Range {}

    record Settings(String target, Range range, Only only, int concurrency, Optional<String> inputJson) {}

    private final Settings settings;

    private Backfill(String target, Range range, Only only, int concurrency, Optional<String> inputJson) {
        this.settings = new Settings(target, range, only, concurrency, inputJson);
    }

    /**
     * The times of a schedule from the first to the last of these dates, as far as they have passed. Each run reads its
     * time with {@code w.scheduledFor()}.
     *
     * @param name a trigger with a schedule, whose times and input are used; or a workflow, which uses its only schedule,
     *     or else gets one run for each midnight
     */
    public static Backfill ofDates(String name, LocalDate first, LocalDate last) {
        if (last.isBefore(first))
            throw new IllegalArgumentException("The last date, " + last + ", is before the first, " + first);
        if (first.getYear() < 1 || last.getYear() > 9_999)
            throw new IllegalArgumentException("The dates of a backfill must be in the years 1 to 9999");
        return of(name, new Dates(first, last, Optional.empty(), false));
    }

    /** Like {@link #ofDates}, for the times of the schedule from the first to the last of these. Both are included. */
    public static Backfill ofTimes(String name, Instant first, Instant last) {
        return between(name, first.toString(), last.toString());
    }

    /**
     * Like {@link #ofDates}, for ends that a person has typed. Each is a date such as {@code 2026-03-01}, a time in the backfill's
     * {@linkplain #zone zone} such as {@code 2026-03-01T06:00}, or a time with an offset.
     */
    public static Backfill between(String name, String first, String last) {
        var range = new Dates(RangeEnds.parse(first), RangeEnds.parse(last), Optional.empty(), false);
        return range.first instanceof LocalDate from && range.last instanceof LocalDate to
                ? ofDates(name, from, to)
                : of(name, range);
    }

    /**
     * One run for each of up to 10,000 partitions. It reads its own with {@code w.cause().partition()}. If that is a period of
     * one of the workflow's assets, the run is scheduled for its start.
     *
     * @param workflow a workflow, or a trigger with a schedule. The runs get the input of that trigger, or of the workflow's schedules
     */
    public static Backfill ofPartitions(String workflow, List<String> partitions) {
        if (partitions.isEmpty() || partitions.size() > MOST_PARTITIONS)
            throw new IllegalArgumentException(
                    "The backfill has " + partitions.size() + " partitions: it needs 1 to " + MOST_PARTITIONS);
        for (String partition : partitions)
            if (partition.isBlank() || partition.length() > MOST_PARTITION_CHARS || partition.contains("~"))
                throw new IllegalArgumentException(
                        "'%s' cannot be the name of a partition: use 1 to %d characters other than '~'"
                                .formatted(PrintableText.of(partition), MOST_PARTITION_CHARS));
        return of(workflow, new Partitions(partitions.stream().distinct().toList()));
    }

    private static Backfill of(String target, Range range) {
        return new Backfill(Trigger.checkName("trigger or workflow", target), range, Only.ALL, 4, Optional.empty());
    }

    /** Default: {@code ALL}. */
    public Backfill only(Only which) {
        return new Backfill(
                settings.target,
                settings.range,
                Objects.requireNonNull(which),
                settings.concurrency,
                settings.inputJson);
    }

    /** The number of runs that are under way at once, up to 256. Default: 4. With 1 they run in their order. */
    public Backfill concurrency(int runs) {
        if (runs < 1 || runs > MOST_CONCURRENCY)
            throw new IllegalArgumentException(
                    "The concurrency is " + runs + ": it must be from 1 to " + MOST_CONCURRENCY);
        return new Backfill(settings.target, settings.range, settings.only, runs, settings.inputJson);
    }

    /** The input of all runs. Default: that of the trigger, or none. The fields that a record lacks come from the trigger. */
    public Backfill inputJson(String json) {
        return new Backfill(
                settings.target,
                settings.range,
                settings.only,
                settings.concurrency,
                Optional.of(Triggers.checkInput(json)));
    }

    /** The zone of the dates. Default: that of the trigger's cron expression, or else of the workflow's file, or UTC. */
    public Backfill zone(ZoneId zone) {
        if (!(settings.range instanceof Dates dates))
            throw new IllegalArgumentException("A backfill of partitions has no time zone");
        var range = new Dates(dates.first, dates.last, Optional.of(zone), dates.isNewestFirst);
        return new Backfill(settings.target, range, settings.only, settings.concurrency, settings.inputJson);
    }

    /** Starts with the latest time. Default: with the oldest. */
    public Backfill newestFirst() {
        if (!(settings.range instanceof Dates dates))
            throw new IllegalArgumentException(
                    "Partitions run in the order in which they are given. Name the newest first");
        var range = new Dates(dates.first, dates.last, dates.zone, true);
        return new Backfill(settings.target, range, settings.only, settings.concurrency, settings.inputJson);
    }

    Settings settings() {
        return settings;
    }
}
