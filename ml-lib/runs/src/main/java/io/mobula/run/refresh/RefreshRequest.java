package io.mobula.run.refresh;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.partition.Periods;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * The part of a refresh that never changes.
 *
 * @param inputJson the input of the workflows that produce these assets
 */
public record RefreshRequest(List<String> assets, Selection selection, Optional<String> inputJson, int concurrency) {
    public static final int DEFAULT_CONCURRENCY = 8;

    /**
     * Chooses partitions by days, which are both included, or by keys. With neither, all that are due.
     */
    public record Selection(Optional<LocalDate> from, Optional<LocalDate> to, List<String> keys) {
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

    /** The addresses that it asks for. */
    public List<String> addresses(AssetReader reader) {
        return assets.stream()
                .flatMap(asset -> selection.addresses(asset, reader).stream())
                .toList();
    }

    public void write(RecordWriter out) {
        out.list(assets, RecordWriter::text)
                .optional(selection.from.map(LocalDate::toString), RecordWriter::text)
                .optional(selection.to.map(LocalDate::toString), RecordWriter::text)
                .list(selection.keys, RecordWriter::text)
                .optional(inputJson, RecordWriter::text)
                .number(concurrency);
    }

    public static RefreshRequest read(RecordReader in) {
        return new RefreshRequest(
                in.list(RecordReader::text),
                new Selection(
                        in.optional(RecordReader::text).map(LocalDate::parse),
                        in.optional(RecordReader::text).map(LocalDate::parse),
                        in.list(RecordReader::text)),
                in.optional(RecordReader::text),
                in.smallNumber());
    }

    @Override
    public String toString() {
        return (assets.size() > 3
                        ? assets.getFirst() + " and " + (assets.size() - 1) + " more"
                        : String.join(", ", assets))
                + selection;
    }
}
