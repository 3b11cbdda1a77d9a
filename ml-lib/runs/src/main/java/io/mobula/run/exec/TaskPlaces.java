package io.mobula.run.exec;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetReport;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.exec.AssetPlaces.Use;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.Failure;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.StoredPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Applies the catalog of a run to one task. Does nothing if the run has none. Confined to the task's thread. */
final class TaskPlaces {
    private final Scope scope;
    private final TaskAssets declared;
    private final AssetInputs inputs;

    /** The hash of each source that has a file for each partition, but no partitions in the journal and so no versions. */
    private final Map<String, String> unrecorded = new TreeMap<>();

    private boolean isResolved;

    TaskPlaces(Scope scope, TaskAssets declared, AssetInputs inputs) {
        this.scope = scope;
        this.declared = declared;
        this.inputs = inputs;
    }

    /**
     * Records a version of each input whose files have changed, and then lets the task find its inputs. Returns the
     * failure of the step if it may not run.
     */
    Optional<Failure> resolve() {
        if (scope.places.isEmpty()) return inputs.resolve();
        try {
            var reader = new AssetReader(store().journal(), scope.run.now());
            for (String asset : declared.reads()) observe(asset, reader);
            Optional<Failure> refusal = inputs.resolve();
            if (refusal.isEmpty()) addTo(new RecordWriter()); // throws if an asset can have no location
            isResolved = true;
            return refusal;
        } catch (IllegalArgumentException | IllegalStateException | IOException problem) {
            String why = problem instanceof IOException
                    ? "its input cannot be read: " + problem
                    : String.valueOf(problem.getMessage());
            return Optional.of(new Failure(scope.path(), Failure.Reason.THREW, why));
        }
    }

    private void observe(String asset, AssetReader reader) throws IOException {
        AssetPlaces places = scope.places.orElseThrow();
        if (reader.partitions(asset).isPresent()) {
            InputMapping mapping = declared.mappings().getOrDefault(asset, InputMapping.MATCHING);
            for (String address : reader.mapped(asset, mapping, inputs.partition())) {
                Optional<StoredPartition> part = AssetAddress.key(address).flatMap(key -> reader.find(asset, key));
                if (part.isPresent()) observe(asset, part);
            }
        } else if (!places.needsPartition(asset)) observe(asset, Optional.empty());
        else if (!isUpdated(asset))
            unrecorded.put(
                    asset,
                    report(asset, places.look(asset, ownKey()).orElseThrow()).version());
    }

    private void observe(String asset, Optional<StoredPartition> partition) throws IOException {
        Optional<AssetPlaces.Found> found = scope.places.orElseThrow().look(asset, partition.map(StoredPartition::key));
        if (found.isEmpty() || (found.get().report().isEmpty() && isUpdated(asset))) return;
        AssetReport report = report(asset, found.get());
        Located now = Located.of(report).orElseThrow();
        Optional<StoredVersion> current = store().current(AssetAddress.of(asset, partition));
        Optional<Located> before = current.flatMap(made -> Located.of(made.report()));
        if (before.equals(Optional.of(now))) return;
        // A new version would lift the block, although the files may be the same.
        if (before.isEmpty() && current.flatMap(StoredVersion::blockingCheck).isPresent()) return;
        if (current.flatMap(StoredVersion::producer).isPresent()
                && before.filter(made -> made.path().equals(now.path())).isPresent()) {
            if (isUpdated(asset) || before.orElseThrow().contents().equals(now.contents())) return;
            throw new IllegalArgumentException(
                    "it reads asset '%s', whose files at %s have changed since step %s made them, perhaps in an attempt that failed. Make the asset again, or accept the files with `mobula assets record %1$s`"
                            .formatted(
                                    asset,
                                    now.path(),
                                    current.orElseThrow()
                                            .producer()
                                            .orElseThrow()
                                            .step()));
        }
        store().addSource(asset, partition, report, scope.run.now());
    }

    private static AssetReport report(String asset, AssetPlaces.Found found) {
        return found.report()
                .orElseThrow(() -> new IllegalArgumentException(
                        "it reads asset '%s', but there is no file at %s. Make the asset first, or correct its path in the catalog"
                                .formatted(asset, found.path())));
    }

    private boolean isUpdated(String asset) {
        return declared.produces().stream().anyMatch(output -> output.name().equals(asset));
    }

    StepBody around(StepBody body) {
        return scope.places
                .map(places -> places.around(body, read(), produced()))
                .orElse(body);
    }

    void addTo(RecordWriter cacheKey) {
        if (scope.places.isEmpty()) return;
        scope.places
                .get()
                .addTo(
                        cacheKey,
                        Stream.concat(read().stream(), produced().stream()).toList());
        cacheKey.map(unrecorded, RecordWriter::text);
    }

    /** False if the files of an input may not be those that the attempt began with, as after a change of the decider. */
    boolean hasSameInputs() {
        if (scope.places.isEmpty()) return true;
        return isResolved && read().stream().allMatch(use -> isUpdated(use.asset()) || isUnchanged(use));
    }

    private boolean isUnchanged(Use use) {
        if (!unrecorded.containsKey(use.asset()))
            return current(use)
                    .map(made -> made.version().equals(use.version()) && isIntact(scope, made))
                    .orElse(true);
        try {
            return scope.places
                    .orElseThrow()
                    .look(use.asset(), use.partition())
                    .flatMap(AssetPlaces.Found::report)
                    .filter(now -> now.version().equals(use.version()))
                    .isPresent();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** False if the files of an output are not those of its newest version. */
    boolean hasItsOutputs() {
        return scope.places.isEmpty()
                || produced().stream()
                        .allMatch(use -> current(use)
                                .filter(made -> isIntact(scope, made))
                                .isPresent());
    }

    /** False if the version has a location in the catalog, and its files are no longer there. */
    static boolean isIntact(Scope scope, StoredVersion made) {
        return scope.places.flatMap(places -> places.holds(made)).orElse(true);
    }

    Optional<StoredVersion> current(Use use) {
        return store().current(use.address());
    }

    private List<Use> read() {
        Map<String, Map<String, String>> partitioned = inputs.partitions().inputs();
        var uses = new ArrayList<Use>();
        inputs.versions().forEach((asset, version) -> {
            Map<String, String> keys = partitioned.get(asset);
            if (keys != null) keys.forEach((key, seen) -> uses.add(new Use(asset, Optional.of(key), seen)));
            else if (scope.places.orElseThrow().needsPartition(asset))
                uses.add(new Use(asset, ownKey(), unrecorded.getOrDefault(asset, version)));
            else uses.add(new Use(asset, Optional.empty(), version));
        });
        return uses;
    }

    List<Use> produced() {
        return declared.produces().stream()
                .map(output -> new Use(output.name(), ownKey(), ""))
                .toList();
    }

    private Optional<String> ownKey() {
        return inputs.partition().map(StoredPartition::key);
    }

    private AssetStore store() {
        return scope.run.assets.store;
    }
}
