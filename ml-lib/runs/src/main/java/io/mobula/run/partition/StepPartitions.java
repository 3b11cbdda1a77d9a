package io.mobula.run.partition;

import java.util.Map;
import java.util.Optional;

/**
 * The partitions that one attempt of a step makes and reads.
 *
 * @param inputs for each partitioned input, the version of each key, in the order of the keys
 * @param versions the version of each input, with or without partitions; empty for an asset that has none
 */
public record StepPartitions(
        Optional<StoredPartition> own, Map<String, Map<String, String>> inputs, Map<String, String> versions) {
    public static final StepPartitions NONE = new StepPartitions(Optional.empty(), Map.of(), Map.of());
}
