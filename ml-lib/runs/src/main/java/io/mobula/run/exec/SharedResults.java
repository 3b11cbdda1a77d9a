package io.mobula.run.exec;

import io.mobula.run.asset.StoredVersion;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.RunWarnings;
import io.mobula.run.log.StepCache;
import io.mobula.run.log.Value;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which results of one task go to the shared cache and come from it. A store that fails only costs the hit. */
record SharedResults(Scope scope, TaskPlaces places) {
    private static final Logger LOG = LoggerFactory.getLogger(SharedResults.class);

    Optional<SharedCache.Entry> find(String key, Duration age) {
        try {
            Optional<SharedCache> cache = cache();
            // Only a new attempt can repair a blocked asset.
            if (cache.isEmpty()
                    || current().anyMatch(made -> made.blockingCheck().isPresent())) return Optional.empty();
            return cache.get()
                    .get(key)
                    .flatMap(SharedCache.Entry::read)
                    .filter(entry -> entry.key().equals(key) && scope.run.now() - entry.madeMillis() <= age.toMillis())
                    .filter(entry -> !entry.hasExpired(scope.run.now()))
                    .filter(entry -> entry.versions().stream()
                            .allMatch(made -> !made.isTooOld(scope.run.now()) && isThere(made, entry.result())));
        } catch (IOException | RuntimeException failure) {
            RunWarnings.warn(
                    LOG,
                    "Step " + scope.path() + " of " + scope.run.id + " could not read the shared cache: " + failure);
            return Optional.empty();
        }
    }

    /** Call it when the step's versions are recorded. Returns the reason if the result stays in this journal. */
    Optional<String> put(String key, StepCache.Entry result, Duration age) {
        try {
            Optional<SharedCache> cache = cache();
            if (cache.isEmpty()) return Optional.empty();
            List<Value> values = Stream.concat(
                            Stream.of(result.value()),
                            result.artifacts().stream().map(ArtifactUse::store))
                    .filter(value -> !value.equals(Value.NOTHING))
                    .toList();
            if (values.stream().anyMatch(value -> !value.saved().files().isEmpty()))
                return Optional.of("its result is larger than 16 KiB. Return an artifact");
            if (values.stream()
                    .anyMatch(value ->
                            !scope.values().storage().secretsIn(value.saved()).isEmpty()))
                return Optional.of("its result contains a secret");
            List<StoredVersion> versions = current()
                    .filter(made -> made.producer()
                            .filter(step -> step.cacheKey().equals(key))
                            .isPresent())
                    .toList();
            if (versions.size() < places.produced().size())
                return Optional.of("another run has replaced one of its assets");
            for (StoredVersion made : versions) {
                if (made.maxAge().isPresent()) return Optional.of("asset '" + made.asset() + "' has a maximum age");
                if (!isThere(made, result))
                    return Optional.of("asset '" + made.asset()
                            + "' is neither in the catalog nor a snapshot, so others cannot verify its data");
            }
            long now = scope.run.now();
            byte[] entry = new SharedCache.Entry(key, now, age.toMillis(), result, versions).toBytes();
            if (entry.length > SharedCache.MAX_BYTES) return Optional.of("it has too many artifacts");
            cache.get().put(key, entry);
            return Optional.empty();
        } catch (IOException | RuntimeException failure) {
            return Optional.of("the store has failed: " + failure);
        }
    }

    /** The files of a snapshot are checked with the other artifacts of the result. */
    private boolean isThere(StoredVersion made, StepCache.Entry result) {
        return scope.places
                .flatMap(all -> all.holds(made))
                .orElseGet(() -> result.artifacts().stream()
                        .anyMatch(use -> !use.isRead() && use.sha256().equals(made.version())));
    }

    private Stream<StoredVersion> current() {
        return places.produced().stream().flatMap(use -> places.current(use).stream());
    }

    private Optional<SharedCache> cache() {
        return scope.places.flatMap(AssetPlaces::sharedCache);
    }
}
