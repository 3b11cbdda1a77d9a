package io.mobula.workflow;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Staleness;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.partition.Periods;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Turns the records of some assets into their public states. */
final class AssetStates {
    private final AssetReader reader;
    private final Map<String, List<Staleness.Reason>> reasons;
    private final Map<String, List<String>> sourceKeys = new HashMap<>();

    AssetStates(AssetReader reader, List<String> assets) {
        this.reader = reader;
        this.reasons = Staleness.of(
                assets.stream().flatMap(asset -> addresses(asset).stream()).toList(), reader);
    }

    private List<String> sourceKeys(String asset) {
        if (reader.partitions(asset).isPresent() || reader.current(asset).isPresent()) return List.of();
        return sourceKeys.computeIfAbsent(asset, new AssetStore(reader.journal())::sourceKeys);
    }

    /** The addresses of the partitions that are due, and the current period if it has a version. */
    private List<String> addresses(String asset) {
        if (!sourceKeys(asset).isEmpty())
            return sourceKeys(asset).stream()
                    .map(key -> AssetAddress.of(asset, key))
                    .toList();
        var addresses = new ArrayList<>(reader.addresses(asset));
        if (reader.partitions(asset).orElse(null) instanceof Periods periods)
            periods.at(reader.nowMillis())
                    .map(current -> AssetAddress.of(asset, current.key()))
                    .filter(address -> reader.current(address).isPresent())
                    .ifPresent(addresses::add);
        return addresses;
    }

    /** A partitioned asset has the reasons of all its partitions, and the version of the one that was made last. */
    Optional<AssetStatus> status(String asset) {
        List<String> addresses = addresses(asset);
        List<StoredVersion> made = addresses.stream()
                .flatMap(address -> reader.current(address).stream())
                .toList();
        var all = new LinkedHashSet<Staleness.Reason>();
        if (made.size() < addresses.size())
            all.add(new Staleness.Reason(
                    Staleness.Kind.TOO_OLD,
                    String.format(
                            Locale.ROOT,
                            "it lacks %,d of %,d partitions",
                            addresses.size() - made.size(),
                            addresses.size())));
        made.forEach(one -> all.addAll(reasons.getOrDefault(one.address(), List.of())));
        return made.reversed().stream()
                .max(Comparator.comparingLong(StoredVersion::recordedMillis))
                .map(latest -> AssetStatus.of(latest, List.copyOf(all)));
    }

    Optional<AssetPartitions> partitions(String asset) {
        return reader.partitions(asset)
                .map(Object::toString)
                .or(() -> Optional.of("the partitions that steps have read")
                        .filter(_ -> !sourceKeys(asset).isEmpty()))
                .map(description -> new AssetPartitions(
                        asset,
                        description,
                        addresses(asset).stream().map(this::partition).toList()));
    }

    private PartitionStatus partition(String address) {
        String key = AssetAddress.key(address).orElseThrow();
        return reader.current(address)
                .map(made -> AssetStatus.of(made, reasons.getOrDefault(address, List.of())))
                .map(status -> new PartitionStatus(
                        key,
                        PartitionStatus.State.valueOf(status.state().name()),
                        status.reasons(),
                        Optional.of(status.latest())))
                .orElse(new PartitionStatus(key, PartitionStatus.State.MISSING, List.of(), Optional.empty()));
    }
}
