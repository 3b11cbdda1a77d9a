package io.mobula.run.refresh;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.partition.Periods;
import io.mobula.run.record.Field;
import io.mobula.run.record.StandIn;
import io.mobula.run.record.StoredRecord;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The part of a refresh that never changes.
 *
 * @param inputJson the input of the workflows that produce these assets
 */
@StoredRecord(72)
public record RefreshRequest(
        @Field(1) List<String> assets,
        @Field(2) Selection selection,
        @Field(3) Optional<String> inputJson,
        @Field(4) int concurrency) {
    public static final int DEFAULT_CONCURRENCY = 8;

    /**
     * Chooses partitions by days, which are both included, or by keys. With neither, all that are due.
     */
    public record Selection(
            @Field(value = 1, as = Day.class) Optional<LocalDate> from,
            @Field(value = 2, as = Day.class) Optional<LocalDate> to,
            @Field(3) List<String> keys) {
        public static final Selection ALL = new Selection(Optional.empty(), Optional.empty(), List.of());

        /** Throws {@link IllegalArgumentException} if the asset has no such partitions. */
        List<String> addresses(String asset, AssetReader reader) {
            if (equals(ALL)) return reader.addresses(asset);
            List<String> chosen = keys.isEmpty() ? days(asset, reader) : keys;
            return chosen.stream()
                    .map(key ->
                            AssetAddress.of(asset, reader.require(asset, key).key()))
                    .toList();
        }

        private List<String> days(String asset, AssetReader reader) {
            if (!(reader.partitions(asset).orElse(null) instanceof Periods periods))
                throw new IllegalArgumentException(
                        "Asset " + asset + " has no partitions by time, so dates cannot choose any. Leave them out");
            long ended = periods.ended(reader.nowMillis());
            long first = from.map(day -> periods.indexAt(periods.midnight(day))).orElse(0L);
            long until = to.map(day -> periods.indexAt(periods.midnight(day.plusDays(1)) - 1) + 1)
                    .orElse(ended);
            return periods.keys(first, Math.min(until, ended));
        }

        @Override
        public String toString() {
            if (!keys.isEmpty())
                return "[" + keys.getFirst() + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more]" : "]");
            return from.map(day -> " from " + day).orElse("")
                    + to.map(day -> " to " + day).orElse("");
        }
    }

    /** The stored form of a date. */
    record Day(
            @Field(1) int year,
            @Field(2) int month,
            @Field(3) int day) implements StandIn<LocalDate> {
        static Day of(LocalDate date) {
            return new Day(date.getYear(), date.getMonthValue(), date.getDayOfMonth());
        }

        @Override
        public LocalDate original() {
            return LocalDate.of(year, month, day);
        }
    }

    /** The addresses that it asks for. */
    public List<String> addresses(AssetReader reader) {
        return assets.stream()
                .flatMap(asset -> selection.addresses(asset, reader).stream())
                .toList();
    }

    @Override
    public String toString() {
        return (assets.size() > 3
                        ? assets.getFirst() + " and " + (assets.size() - 1) + " more"
                        : String.join(", ", assets))
                + selection;
    }
}
