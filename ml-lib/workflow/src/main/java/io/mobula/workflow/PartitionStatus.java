package io.mobula.workflow;

import java.util.List;
import java.util.Optional;

/**
 * The state of one partition of an {@link Asset} at one moment.
 *
 * @param reasons why it is stale or blocked
 * @param latest empty if it is missing
 */
public record PartitionStatus(
        String key, State state, List<AssetStatus.Reason> reasons, Optional<AssetVersion> latest) {
    /** The states of {@link AssetStatus.State}, and {@link #MISSING}. */
    public enum State {
        FRESH,
        STALE,
        BLOCKED,
        /** It is due, and has no version. */
        MISSING
    }
}
