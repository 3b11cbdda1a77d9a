package io.mobula.run.partition;

import io.mobula.run.log.HashInput;
import io.mobula.run.record.Field;
import java.util.Optional;

/**
 * One partition of an asset.
 *
 * @param span empty for a partition by name
 */
public record StoredPartition(
        @Field(1) String key, @Field(2) Optional<Span> span) {
    /** The key of the detail of a run's cause that names its partition. */
    public static final String DETAIL = "partition";

    /** The key of the detail that names the asset for which a refresh has started the run. */
    public static final String ASSET_DETAIL = "asset";

    /** A period, which includes its start but not its end. */
    public record Span(
            @Field(1) long startMillis,
            @Field(2) long endMillis,
            @Field(3) String zone) {}

    public static StoredPartition named(String key) {
        return new StoredPartition(key, Optional.empty());
    }

    public boolean hasEnded(long nowMillis) {
        return span.filter(period -> period.endMillis > nowMillis).isEmpty();
    }

    /** Adds this partition to the input of a hash. Cache keys depend on the exact bytes. */
    public void addTo(HashInput hash) {
        hash.text(key)
                .optional(
                        span,
                        (_, period) -> hash.number(period.startMillis)
                                .number(period.endMillis)
                                .text(period.zone));
    }
}
