package io.mobula.run.partition;

import java.util.Map;
import java.util.Optional;

/**
 * The partitions that one attempt of a step makes and reads.
 *
 * @param inputs for each partitioned input, the version of each key, in the order of the keys
 */
public record StepPartitions(Optional<StoredPartition> own, Map<String, Map<String, String>> inputs) {
    public static final StepPartitions NONE = new StepPartitions(Optional.empty(), Map.of());
}
