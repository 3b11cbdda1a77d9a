package io.mobula.run.partition;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import java.util.Optional;

/**
 * One partition of an asset.
 *
 * @param span empty for a partition by name
 */
public record StoredPartition(String key, Optional<Span> span) {
    /** The key of the detail of a run's cause that names its partition. */
    public static final String DETAIL = "partition";

    /** The key of the detail that names the asset for which a refresh has started the run. */
    public static final String ASSET_DETAIL = "asset";

    /** A period, which includes its start but not its end. */
    public record Span(long startMillis, long endMillis, String zone) {}

    public static StoredPartition named(String key) {
        return new StoredPartition(key, Optional.empty());
    }

    public boolean hasEnded(long nowMillis) {
        return span.filter(period -> period.endMillis > nowMillis).isEmpty();
    }

    public static void write(RecordWriter out, StoredPartition partition) {
        out.text(partition.key)
                .optional(
                        partition.span,
                        (_, span) -> out.number(span.startMillis)
                                .number(span.endMillis)
                                .text(span.zone));
    }

    public static StoredPartition read(RecordReader in) {
        return new StoredPartition(in.text(), in.optional(_ -> new Span(in.number(), in.number(), in.text())));
    }
}
