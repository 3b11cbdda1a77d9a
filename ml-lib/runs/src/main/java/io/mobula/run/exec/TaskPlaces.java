package io.mobula.run.exec;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.exec.AssetPlaces.Use;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.Failure;
import io.mobula.run.log.HashInput;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.StoredPartition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the catalog of a run to one task. Does nothing if the run has none. Confined to the task's thread. */
final class TaskPlaces {
    private final Scope scope;
    private final TaskAssets declared;
    private final AssetInputs inputs;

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
            if (refusal.isEmpty()) {
                addTo(new HashInput()); // throws if an asset can have no location
                read().forEach(this::checkMade);
            }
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
            InputMapping mapping = inputs.mapping(asset);
            for (String address : reader.mapped(asset, mapping, inputs.partition())) {
                Optional<StoredPartition> part = AssetAddress.key(address).flatMap(key -> reader.find(asset, key));
                if (part.isPresent()) observe(asset, part);
            }
        } else if (!places.needsPartition(asset)) observe(asset, Optional.empty());
        else if (declared.mappings().containsKey(asset) && !isUpdated(asset))
            throw new IllegalArgumentException(
                    "it reads asset '%s' with a mapping, but no partitions are declared for that asset, so it would get only the file of its own partition. Remove the mapping, or declare them with Assets.record"
                            .formatted(asset));
        else if (!isUpdated(asset)) observe(asset, ownKey().map(StoredPartition::named));
    }

    private void observe(String asset, Optional<StoredPartition> partition) throws IOException {
        Optional<AssetPlaces.Found> found = scope.places.orElseThrow().look(asset, partition.map(StoredPartition::key));
        if (found.isEmpty() || (found.get().report().isEmpty() && isUpdated(asset))) return;
        VersionReport report = report(asset, found.get());
        Located now = report.location().orElseThrow();
        Optional<StoredVersion> current = store().current(AssetAddress.of(asset, partition));
        Optional<Located> before = current.flatMap(made -> made.report().location());
        if (!isUpdated(asset)) checkComplete(new Use(asset, partition.map(StoredPartition::key), ""), current, now);
        if (before.equals(Optional.of(now))) return;
        // A new version would lift the block, although the files may be the same.
        if (before.isEmpty() && current.flatMap(StoredVersion::blockingCheck).isPresent()) return;
        Optional<StoredVersion> made = current.filter(one -> one.producer().isPresent());
        if (made.isPresent() && !isUpdated(asset)) checkPlace(made.get());
        if (made.isPresent()
                && before.filter(then -> then.path().equals(now.path())).isPresent()) {
            if (isUpdated(asset) || before.orElseThrow().contents().equals(now.contents())) return;
            throw changed(made.get(), now.path());
        }
        store().addSource(asset, partition, report, scope.run.now());
    }

    /** Throws if the files may be those of a write that has not succeeded. */
    private void checkComplete(Use use, Optional<StoredVersion> current, Located now) {
        Optional<Located> before = current.flatMap(made -> made.report().location());
        boolean isMadeHere = current.flatMap(StoredVersion::producer).isPresent()
                && before.filter(then -> then.path().equals(now.path())).isPresent();
        if (isMadeHere) return; // the caller compares the files with that version
        var writes = LocationWrites.of(scope, List.of(use));
        Optional<Long> sinceMillis = writes.unfinishedSinceMillis();
        if (sinceMillis.isEmpty()) return;
        boolean isRecordedSince = current.filter(made -> made.recordedMillis() > sinceMillis.get())
                .isPresent();
        // Only `assets record` makes a version without files. A look at the files may have recorded half of them.
        if (isRecordedSince && before.isEmpty()) writes.noteComplete();
        else if (isRecordedSince
                || before.filter(then -> then.contents().equals(now.contents())).isEmpty())
            throw new IllegalArgumentException(
                    "it reads asset '%s', whose files at %s may be half written: a step has begun to write them, and has not succeeded. Make the asset again, or accept the files with `mobula assets record %1$s`"
                            .formatted(use.asset(), now.path()));
    }

    /** Checks an input that a step has made, also if it has no entry or only an earlier step passes it on. */
    private void checkMade(Use use) {
        Optional<StoredVersion> made = current(use).filter(one -> one.producer().isPresent());
        if (made.isEmpty()) return;
        Optional<Located> files = made.get().report().location();
        if (files.isPresent() && isUpdated(use.asset())) return;
        if (made.get().version().equals(use.version())) checkPlace(made.get());
        boolean isUnseen = !declared.reads().contains(use.asset())
                && otherPlace(scope, made.get()).isEmpty();
        if (files.isPresent() && isUnseen && !isIntact(scope, made.get()))
            throw changed(made.get(), files.get().path());
    }

    private void checkPlace(StoredVersion made) {
        Optional<Place> other = otherPlace(scope, made);
        if (other.isPresent())
            throw new IllegalArgumentException(
                    "it reads asset '%s', which was last made for %s, but this run has it at %s. Make it in this environment first, or give each environment its own cluster or MOBULA_DIR"
                            .formatted(
                                    AssetAddress.describe(made.address()),
                                    other.get().address(),
                                    scope.places
                                            .orElseThrow()
                                            .place(made.asset())
                                            .address()));
    }

    /** Present if the version was made in another environment than that of the scope. */
    static Optional<Place> otherPlace(Scope scope, StoredVersion made) {
        return scope.places.flatMap(places -> places.place(made.asset()).other(made, scope.run.identity.workflow()));
    }

    private static IllegalArgumentException changed(StoredVersion made, String path) {
        return new IllegalArgumentException(
                "it reads asset '%s', whose files at %s have changed since step %s made them, perhaps in an attempt that failed. Make the asset again, or accept the files with `mobula assets record %1$s`"
                        .formatted(
                                made.asset(),
                                path,
                                made.producer().orElseThrow().step()));
    }

    private static VersionReport report(String asset, AssetPlaces.Found found) {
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

    void addTo(HashInput cacheKey) {
        if (scope.places.isEmpty()) return;
        scope.places
                .get()
                .addTo(
                        cacheKey,
                        Stream.concat(read().stream(), produced().stream()).toList());
    }

    /** False if the files of an input may not be those that the attempt began with, as after a change of the decider. */
    boolean hasSameInputs() {
        if (scope.places.isEmpty()) return true;
        return isResolved && read().stream().allMatch(use -> isUpdated(use.asset()) || isUnchanged(use));
    }

    private boolean isUnchanged(Use use) {
        return current(use)
                .map(made -> made.version().equals(use.version()) && isIntact(scope, made))
                .orElse(true);
    }

    /** False if the files of an output are not those of its newest version. */
    boolean hasItsOutputs() {
        return scope.places.isEmpty()
                || produced().stream()
                        .allMatch(use -> current(use)
                                .filter(made -> isIntact(scope, made))
                                .isPresent());
    }

    /** False if the version is of another environment, or if its files are no longer at its location in the catalog. */
    static boolean isIntact(Scope scope, StoredVersion made) {
        return otherPlace(scope, made).isEmpty()
                && scope.places.flatMap(places -> places.holds(made)).orElse(true);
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
            else if (scope.places.orElseThrow().needsPartition(asset)) uses.add(new Use(asset, ownKey(), version));
            else uses.add(new Use(asset, Optional.empty(), version));
        });
        return uses;
    }

    LocationWrites writes() {
        return LocationWrites.of(scope, scope.places.isEmpty() ? List.of() : produced());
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
