package io.mobula.run.exec;

import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.HashInput;
import io.mobula.run.log.StepPaths;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The catalog of a run as the engine uses it. Methods throw {@link IllegalArgumentException} if the catalog cannot give
 * an asset a location.
 */
public interface AssetPlaces {
    /**
     * An asset, or one partition of it, that a step reads or produces.
     *
     * @param version the one that the step reads; empty if there is none, and for an output
     */
    record Use(String asset, Optional<String> partition, String version) {
        public String address() {
            return partition.map(key -> AssetAddress.of(asset, key)).orElse(asset);
        }
    }

    /** The data at a location now: its path, and the report that describes it unless nothing is there. */
    record Found(String path, Optional<VersionReport> report) {}

    /**
     * Records the environment of a run, and fails the run if it began in another one. Its assets would lie partly in each.
     *
     * @param environment names the root and the store
     */
    static void keepEnvironment(Scope scope, String environment) {
        String entry = StepPaths.entry(scope.path(), "catalog");
        Optional<String> first = LocalSteps.recall(scope, entry);
        if (first.isEmpty()) LocalSteps.remember(scope, entry, environment);
        else if (!first.get().equals(environment))
            throw LeftOutSteps.refusal(
                    "it began with a catalog at %s, and now has one at %s. Retry it with the first one, for example with its --env, or start a new run"
                            .formatted(first.get(), environment));
    }

    /** Whether the asset's path has a place for a partition. */
    boolean needsPartition(String asset);

    Place place(String asset);

    /** Hashes the data. Empty if the catalog has no entry for the asset. */
    Optional<Found> look(String asset, Optional<String> partition) throws IOException;

    /** Whether the data at the asset's location is that of this version. Empty if the catalog has no entry for it. */
    Optional<Boolean> holds(StoredVersion made);

    /** Adds the locations and the store to the key of a cached result. */
    void addTo(HashInput cacheKey, List<Use> uses);

    /** A body that knows these locations, and that reports the data at those of its outputs. */
    StepBody around(StepBody body, List<Use> inputs, List<Use> outputs);

    Optional<SharedCache> sharedCache();
}
