package io.mobula.run.exec;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.Staleness;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.Failure;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.RunEvent;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.partition.Periods;
import io.mobula.run.partition.StepPartitions;
import io.mobula.run.partition.StoredPartition;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the partition of an attempt of a task and the versions that it will read. Refuses the attempt if one of them is
 * blocked, or is a partition that is missing.
 */
final class AssetInputs {
    private final Scope scope;
    private final TaskAssets declared;
    private final RunAssets assets;
    private final Optional<StoredPartition> partition;

    /** The version of each input of the latest attempt; empty for an asset that has none. */
    private Map<String, String> versions;

    /** For each partitioned input of the latest attempt that this decider has begun, the version of each key. */
    private final Map<String, Map<String, String>> keys = new TreeMap<>();

    /** The newest version of each input that the task declares, if an earlier step has passed on another one. */
    private final Map<String, String> newer = new TreeMap<>();

    /** @param recorded the result of {@link #takeEntries} */
    AssetInputs(Scope scope, TaskAssets declared, Optional<Map<String, String>> recorded) {
        this.scope = scope;
        this.declared = declared;
        this.assets = scope.run.assets;
        this.versions = recorded.orElse(Map.of());
        Optional<PartitionSet> set = declared.produces().isEmpty()
                ? declared.check().isPresent() ? checkedSet(declared.check().get()) : scope.partitions
                : declared.produces().getFirst().partitions();
        this.partition = set.flatMap(own -> RunPartition.of(scope, own));
    }

    private Optional<PartitionSet> checkedSet(TaskAssets.Check check) {
        return reader().partitions(check.asset());
    }

    /** Takes a task's entries about assets from the history, and returns the versions of its inputs. */
    static Optional<Map<String, String>> takeEntries(Scope scope, TaskAssets declared) {
        if (declared.isEmpty()) return Optional.empty();
        var _ = scope.run.history.take(scope.path() + TaskAssets.MADE);
        return scope.run
                .history
                .take(scope.path() + TaskAssets.READ)
                .flatMap(entry -> TaskAssets.versionsIn(entry.began()));
    }

    Map<String, String> versions() {
        return versions;
    }

    /** The body may read the newest version of a declared input itself, so a cached result depends on that too. */
    void addTo(HashInput cacheKey) {
        cacheKey.map(versions, HashInput::text);
        if (!newer.isEmpty()) cacheKey.map(newer, HashInput::text);
    }

    /** The mappings of the inputs that do not have the default one. */
    Map<String, InputMapping> mappings() {
        var all = new TreeMap<>(declared.mappings());
        for (String asset : versions.keySet())
            if (mapping(asset).equals(InputMapping.BY_PATH)) all.put(asset, InputMapping.BY_PATH);
        return all;
    }

    InputMapping mapping(String asset) {
        boolean isByPath = partition.isPresent()
                && scope.places.filter(all -> all.needsPartition(asset)).isPresent();
        return declared.mappings().getOrDefault(asset, isByPath ? InputMapping.BY_PATH : InputMapping.MATCHING);
    }

    Optional<StoredPartition> partition() {
        return partition;
    }

    StepPartitions partitions() {
        return partition.isEmpty() && versions.isEmpty()
                ? StepPartitions.NONE
                : new StepPartitions(partition, new TreeMap<>(keys), new TreeMap<>(versions));
    }

    /** The address at which the task makes or checks a version of this asset. */
    String address(String asset) {
        return AssetAddress.of(asset, partition);
    }

    /** Records the versions for a new attempt. Returns the failure of the step if it may not run. */
    Optional<Failure> resolve() {
        if (declared.isEmpty()) return Optional.empty();
        if (declared.check().isPresent())
            return resolveChecked(declared.check().get().asset());
        AssetReader reader = reader();
        for (TaskAssets.Output output : declared.produces()) {
            Optional<Failure> misfit = misfit(output, reader);
            if (misfit.isPresent()) return misfit;
        }
        var found = new TreeMap<String, String>();
        var readEarlier = new HashSet<String>();
        for (String source : declared.sources()) {
            found.putAll(assets.versions(source));
            if (source.endsWith(TaskAssets.READ))
                readEarlier.addAll(assets.versions(source).keySet());
            else readEarlier.removeAll(assets.versions(source).keySet());
        }
        declared.reads().forEach(asset -> found.putIfAbsent(asset, ""));
        newer.clear();
        for (Map.Entry<String, String> input : found.entrySet()) {
            Optional<Failure> refusal = resolve(input, readEarlier.contains(input.getKey()), reader);
            if (refusal.isPresent()) return refusal;
        }
        record(found);
        return Optional.empty();
    }

    private AssetReader reader() {
        return new AssetReader(assets.store.journal(), scope.run.now());
    }

    /** Refuses an output for which the run has no partition, or that others know with partitions. */
    private Optional<Failure> misfit(TaskAssets.Output output, AssetReader reader) {
        String asset = output.name();
        if (output.partitions().isEmpty())
            return reader.partitions(asset)
                    .map(set -> failure(
                            "it produces asset '%s' as a whole, but that has partitions: %s. Declare them on the step, or forget the asset"
                                    .formatted(asset, set)));
        reader.assume(asset, output.partitions());
        if (partition.flatMap(own -> reader.find(asset, own.key())).isEmpty())
            return Optional.of(
                    failure(RunPartition.lack(scope, asset, output.partitions().get())));
        if (RunPartition.isOfRefresh(scope) && !output.partitions().equals(scope.partitions))
            return Optional.of(failure(
                    "a step with other partitions needs its result, which is that of only one partition. Let that step read asset '"
                            + asset + "' instead"));
        return Optional.empty();
    }

    /**
     * Sets the version of one input.
     *
     * @param input has the version that an earlier step of the run has made or read, if any
     * @param isReadEarlier whether that step has read it
     */
    private Optional<Failure> resolve(Map.Entry<String, String> input, boolean isReadEarlier, AssetReader reader) {
        String asset = input.getKey();
        InputMapping mapping = mapping(asset);
        Optional<PartitionSet> set = reader.partitions(asset);
        if (mapping.isWindow() && !(set.orElse(null) instanceof Periods))
            return Optional.of(failure("it reads a window of asset '" + asset
                    + "', which has no partitions by time. Remove the mapping, or make the asset first"));
        boolean isDeclared = declared.reads().contains(asset);
        if (isDeclared && set.orElse(null) instanceof Periods periods && mapping.readsBeyond(periods, partition))
            return Optional.of(failure(
                    "the partitions of asset '%s' (%s) reach beyond its own period, so their data would count twice. Read an asset with shorter periods in the same zone. Or choose the partitions with the mapping `last`, and filter the rows by their time"
                            .formatted(asset, periods)));
        List<String> addresses = reader.mapped(asset, mapping, partition);
        boolean isOneToOne = Staleness.isOneToOne(addresses, partition);
        String passed = input.getValue();
        boolean isSeen;
        if (set.isEmpty() && !mapping.equals(InputMapping.BY_PATH)) isSeen = !passed.isEmpty() || !isDeclared;
        // A task that declares the input may read other partitions than the earlier step has read.
        else if (isDeclared && isReadEarlier) isSeen = isOneToOne && hasVersion(addresses.getFirst(), passed);
        else isSeen = !passed.isEmpty() && (isOneToOne || isReadEarlier);
        if (isDeclared || !isSeen) {
            String newest = Staleness.version(addresses, partition, reader).orElse("");
            // An outdated version stays in the record, so that the output is stale.
            if (!isSeen && !isOutdated(asset, passed, isReadEarlier, reader)) input.setValue(newest);
            else if (!newest.equals(passed)) newer.put(asset, newest);
        }
        // Otherwise a step that updates an asset could never make or repair it.
        boolean isUpdate =
                declared.produces().stream().anyMatch(output -> Staleness.isUpdate(output.name(), asset, mapping));
        var byKey = new LinkedHashMap<String, String>();
        for (String address : addresses) {
            Optional<StoredVersion> current = reader.current(address);
            if (current.isEmpty() && set.isPresent() && !isUpdate) return Optional.of(missing(address, reader));
            if (current.isEmpty()) continue;
            String seen = isOneToOne && isSeen ? passed : current.get().version();
            Optional<Failure> refusal = isUpdate ? Optional.empty() : refusal(current.get(), seen);
            if (refusal.isPresent()) return refusal;
            AssetAddress.key(address).ifPresent(key -> byKey.put(key, seen));
        }
        if (set.isPresent()) keys.put(asset, byKey);
        return Optional.empty();
    }

    /** Whether the partitions that an earlier step has made or read have changed since. They may be others than this step's. */
    private boolean isOutdated(String asset, String passed, boolean isReadEarlier, AssetReader reader) {
        if (passed.isEmpty() || reader.partitions(asset).isEmpty()) return false;
        Optional<StoredPartition> earlier = (isReadEarlier ? scope.partitions : reader.partitions(asset))
                .flatMap(set -> RunPartition.of(scope, set));
        if (!isReadEarlier && earlier.isEmpty()) return false;
        InputMapping mapping = isReadEarlier
                ? declared.sourceMappings().getOrDefault(asset, InputMapping.MATCHING)
                : InputMapping.MATCHING;
        return Staleness.version(reader.mapped(asset, mapping, earlier), earlier, reader)
                .filter(now -> !now.equals(passed))
                .isPresent();
    }

    private boolean hasVersion(String address, String version) {
        return assets.store.versions(address).stream()
                .anyMatch(made -> made.version().equals(version));
    }

    private Failure missing(String address, AssetReader reader) {
        String asset = AssetAddress.asset(address);
        if (reader.partitions(asset).orElse(null) instanceof Periods periods
                && AssetAddress.key(address).flatMap(periods::find).isEmpty())
            return failure(
                    "it reads partition %s, but that asset has only the %s. Change where one of the two assets begins or ends, or accept fewer partitions with the mapping `last`"
                            .formatted(AssetAddress.describe(address), periods));
        return failure("it reads partition " + AssetAddress.describe(address)
                + ", which has no version. `mobula assets refresh` makes the inputs of an asset first");
    }

    /** A check belongs to the version that its own run has made, or else to the newest one. */
    private Optional<Failure> resolveChecked(String asset) {
        Optional<String> version =
                assets.made(asset).or(() -> assets.store.current(address(asset)).map(StoredVersion::version));
        version.ifPresent(text -> record(Map.of(asset, text)));
        partition.ifPresent(own -> version.ifPresent(text -> keys.put(asset, Map.of(own.key(), text))));
        return version.isPresent()
                ? Optional.empty()
                : Optional.of(failure("it checks asset '" + AssetAddress.describe(address(asset))
                        + "', which has no version. Let it run after the step that produces the asset"));
    }

    /** Both the newest version and the one that this run has seen count, because the body may read either. */
    private Optional<Failure> refusal(StoredVersion current, String seen) {
        Stream<StoredVersion> earlier = seen.equals(current.version())
                ? Stream.empty()
                : assets.store.versions(current.address()).stream()
                        .filter(made -> made.version().equals(seen))
                        .limit(1);
        return Stream.concat(Stream.of(current), earlier)
                .filter(made -> made.blockingCheck().isPresent())
                .findFirst()
                .map(made -> Failure.ofCheck(
                        scope.path(),
                        "it reads asset '%s', whose version %s has failed %s. Make a version that passes; `mobula assets show` has the details"
                                .formatted(
                                        AssetAddress.describe(made.address()),
                                        made.version(),
                                        made.blockingCheck().orElseThrow().describe())));
    }

    private Failure failure(String why) {
        return new Failure(scope.path(), Failure.Reason.THREW, why);
    }

    private void record(Map<String, String> found) {
        if (found.equals(versions)) return;
        versions = found;
        LocalSteps.record(scope, path(), RunEvent.Step.ofAssets(found));
        assets.note(path(), found, scope.run.now());
    }

    private String path() {
        return scope.path() + TaskAssets.READ;
    }
}
