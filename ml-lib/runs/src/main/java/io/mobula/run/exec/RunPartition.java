package io.mobula.run.exec;

import io.mobula.api.spi.PrintableText;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.PartitionStore;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StoredPartition;
import java.time.Instant;
import java.util.Optional;

/** Finds the partition that a run stands for: the one that its cause names, or else the period of its scheduled time. */
final class RunPartition {
    private RunPartition() {}

    /** Empty if the run has none in this set. Whether a name was added to its set is not checked. */
    static Optional<StoredPartition> of(Scope scope, PartitionSet set) {
        Optional<String> key = key(scope);
        return switch (set) {
            case Periods periods when key.isEmpty() -> periods.at(scope.run.start.scheduledForMillis());
            case Periods periods ->
                periods.find(key.get()).or(() -> startOf(scope, key.get()).flatMap(periods::at));
            case PartitionSet.Names fixed -> key.filter(fixed.names()::contains).map(StoredPartition::named);
            case PartitionSet.Added _ -> key.map(StoredPartition::named);
        };
    }

    /** A run for a day also stands for its week. */
    private static Optional<Long> startOf(Scope scope, String key) {
        return scope.partitions.orElse(null) instanceof Periods own
                ? own.find(key).flatMap(StoredPartition::span).map(StoredPartition.Span::startMillis)
                : Optional.empty();
    }

    static Optional<String> key(Scope scope) {
        return Optional.ofNullable(scope.cause().details().get(StoredPartition.DETAIL))
                .filter(key -> !key.isEmpty());
    }

    /** The address of the run's part of an asset. Empty if the asset has other partitions than the scope. */
    static Optional<String> address(Scope scope, String asset) {
        Optional<PartitionSet> set = new PartitionStore(scope.run.assets.store.journal()).find(asset);
        if (set.isEmpty()) return Optional.of(asset);
        return set.filter(_ -> set.equals(scope.partitions))
                .flatMap(own -> of(scope, own))
                .map(own -> AssetAddress.of(asset, own.key()));
    }

    static boolean isOfRefresh(Scope scope) {
        return scope.cause().details().containsKey(StoredPartition.ASSET_DETAIL);
    }

    /** Says why a step of this asset cannot run. */
    static String lack(Scope scope, String asset, PartitionSet set) {
        String run = key(scope)
                .map(key -> "is for '" + PrintableText.of(key) + "'")
                .orElse(
                        set instanceof Periods
                                ? "is scheduled for " + Instant.ofEpochMilli(scope.run.start.scheduledForMillis())
                                : "has no partition");
        return "the partitions of asset '%s' are %s, and the run %s. Refresh the asset, or start the run with one of its partitions"
                .formatted(asset, set, run);
    }
}
