package io.mobula.controlapi.assets;

import io.mobula.controlapi.operation.Texts;
import io.mobula.workflow.AssetPartitions;
import io.mobula.workflow.PartitionStatus;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** The states of any number of partitions, in an answer of limited size. */
record PartitionSummary(String description, Map<String, Integer> counts, List<Range> ranges) {
    private static final int MAX_RANGES = 120;

    record Range(String from, String to, Map<String, Integer> counts) {}

    static PartitionSummary of(AssetPartitions asset) {
        List<PartitionStatus> all = asset.partitions();
        return new PartitionSummary(
                asset.description(),
                count(all),
                all.stream()
                        .gather(Gatherers.windowFixed(Math.max(1, Math.ceilDiv(all.size(), MAX_RANGES))))
                        .map(range -> new Range(
                                range.getFirst().key(), range.getLast().key(), count(range)))
                        .toList());
    }

    private static Map<String, Integer> count(List<PartitionStatus> partitions) {
        var counts = new EnumMap<PartitionStatus.State, Integer>(PartitionStatus.State.class);
        for (PartitionStatus.State state : PartitionStatus.State.values()) counts.put(state, 0);
        partitions.forEach(one -> counts.merge(one.state(), 1, Integer::sum));
        return Texts.byWord(counts);
    }
}
