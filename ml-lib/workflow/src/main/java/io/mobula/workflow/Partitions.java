package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.workflow.folder.FileGlob;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Divides an {@link Asset} into partitions, by time, by name or by {@linkplain #files file}. A partition by time or by
 * name has a key, and its own versions, inputs and checks.
 *
 * {@snippet :
 * Asset daily = Asset.named("daily").partitions(Partitions.days(LocalDate.of(2026, 1, 1), berlin));
 * w.task("load").produces(daily).run(() -> load(Partition.current().key()));
 * }
 *
 * <p>A partition by time is due when its period has ended. Periods begin at midnight in their zone, so a day has 23 or 25
 * hours when the clocks change.
 *
 * <p>Failure: {@link IllegalArgumentException} for a value that cannot be used. Thread safety: immutable.
 */
@CheckReturnValue
public final class Partitions {
    private static final int MAX_FIXED_NAMES = 1_000;

    /** The partitions of {@link #files}. They are recorded with the files, and not in the journal. */
    record ByFile(String asset, String glob) {
        @Override
        public String toString() {
            return "the files " + glob + " of " + asset;
        }
    }

    // Exactly one of these is set.
    private final @Nullable PartitionSet set;
    private final @Nullable ByFile files;

    private Partitions(PartitionSet set) {
        this.set = set;
        this.files = null;
    }

    private Partitions(ByFile files) {
        this.set = null;
        this.files = files;
    }

    /** Each hour from this day on. A key has the offset: {@code 2026-03-01T14+0100}, or in UTC {@code 2026-03-01T13Z}. */
    public static Partitions hours(LocalDate first, ZoneId zone) {
        return periods(Periods.Unit.HOURS, first, zone);
    }

    /** Each day from this one on, with keys such as {@code 2026-03-01}. */
    public static Partitions days(LocalDate first, ZoneId zone) {
        return periods(Periods.Unit.DAYS, first, zone);
    }

    /** Each seven days from this one on. The key is the first day. */
    public static Partitions weeks(LocalDate first, ZoneId zone) {
        return periods(Periods.Unit.WEEKS, first, zone);
    }

    /** Each month from this one on, with keys such as {@code 2026-03}. */
    public static Partitions months(YearMonth first, ZoneId zone) {
        return periods(Periods.Unit.MONTHS, first.atDay(1), zone);
    }

    private static Partitions periods(Periods.Unit unit, LocalDate first, ZoneId zone) {
        int firstYear = unit == Periods.Unit.HOURS ? 1970 : 1000;
        if (first.getYear() < firstYear || first.getYear() > 9_999)
            throw new IllegalArgumentException(
                    "These partitions cannot begin on " + first + ": use the years " + firstYear + " to 9999");
        return new Partitions(new Periods(unit, first, Optional.empty(), Objects.requireNonNull(zone)));
    }

    /** For partitions by time: the last one is that of this day. Default: no end. */
    public Partitions until(LocalDate last) {
        if (!(set instanceof Periods periods))
            throw new IllegalArgumentException("Only partitions by time have a last day, and these are " + this);
        if (last.isBefore(periods.first()) || last.getYear() > 9_999)
            throw new IllegalArgumentException(
                    "The last day, " + last + ", must be from " + periods.first() + " to the year 9999");
        return new Partitions(new Periods(periods.unit(), periods.first(), Optional.of(last), periods.zone()));
    }

    /** A fixed list of up to 1,000 names. */
    public static Partitions named(String... names) {
        return named(List.of(names));
    }

    public static Partitions named(List<String> names) {
        if (names.isEmpty() || names.size() > MAX_FIXED_NAMES)
            throw new IllegalArgumentException("A fixed list of partitions needs 1 to 1,000 names, and this has "
                    + names.size() + ". For others, use a set to which names are added");
        var seen = new HashSet<String>();
        for (String name : names)
            if (!seen.add(AssetTexts.checkKey(name)))
                throw new IllegalArgumentException("The list of partitions has '" + name + "' twice");
        return new Partitions(new PartitionSet.Names(List.copyOf(names)));
    }

    /** The names that {@link Assets#addPartitions} adds to the set of this name. Several assets can share it. */
    public static Partitions added(String set) {
        return new Partitions(new PartitionSet.Added(AssetTexts.checkName("the name of a set of partitions", set)));
    }

    /**
     * Each file or folder that a glob matches in a {@linkplain VersionedFolder versioned folder}. The step runs once for each
     * that is new or has changed, with {@link StepFiles}. Its asset is a versioned folder too. The result of the
     * step is null, whatever the body returns.
     *
     * @param glob for example {@code /*} for each file or folder at the top, {@code /**.png} for such files at any depth,
     *     or {@code /} for all files together
     */
    public static Partitions files(String asset, String glob) {
        var _ = new FileGlob(glob);
        return new Partitions(new ByFile(AssetTexts.checkAsset(asset), glob));
    }

    Optional<ByFile> byFile() {
        return Optional.ofNullable(files);
    }

    Optional<PartitionSet> set() {
        return Optional.ofNullable(set);
    }

    @Override
    public String toString() {
        return String.valueOf(set == null ? files : set);
    }
}
