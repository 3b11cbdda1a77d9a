package io.mobula.workflow;

import java.util.List;

/**
 * The partitions of an {@link Asset} at one moment.
 *
 * @param description for example "days from 2026-01-01 (UTC)"
 * @param partitions in their order: those that are due, and a current period that is made already
 */
public record AssetPartitions(String asset, String description, List<PartitionStatus> partitions) {
    public int count(PartitionStatus.State state) {
        return (int) partitions.stream().filter(one -> one.state() == state).count();
    }
}
