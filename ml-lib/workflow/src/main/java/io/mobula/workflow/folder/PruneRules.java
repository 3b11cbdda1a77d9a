package io.mobula.workflow.folder;

import io.mobula.run.cache.SharedCache;
import io.mobula.workflow.ArtifactStore.StoredKey;
import io.mobula.workflow.Prune;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which keys of a store a prune deletes. Pure: {@link Pruner} does the reading and the deleting.
 *
 * @param limit all that was written from then on stays
 */
record PruneRules(Instant limit) {
    /** The indexes or contents that stay, and those that may be deleted. */
    record Decision(List<StoredKey> kept, List<StoredKey> unneeded) {}

    /**
     * The keys that a prune has deleted.
     *
     * @param results entries of the shared cache
     * @param contents files and pages
     */
    record Deleted(List<StoredKey> results, List<StoredKey> indexes, List<StoredKey> contents) {
        Prune.Result toResult(int keptSnapshots) {
            long sizeBytes = Stream.of(results, indexes, contents)
                    .flatMap(List::stream)
                    .mapToLong(StoredKey::sizeBytes)
                    .sum();
            return new Prune.Result(indexes.size(), contents.size() + results.size(), sizeBytes, keptSnapshots);
        }
    }

    /**
     * Leaves out the keys that Mobula has not written, so that they are never deleted.
     *
     * @param keyOfHash gives the key under which Mobula stores a hash
     */
    static List<StoredKey> own(List<StoredKey> listed, UnaryOperator<String> keyOfHash) {
        return listed.stream()
                .filter(entry -> Blobs.isHash(hash(entry)) && entry.key().equals(keyOfHash.apply(hash(entry))))
                .toList();
    }

    static String hash(StoredKey entry) {
        return entry.key().substring(entry.key().lastIndexOf('/') + 1);
    }

    /** An index or a file stays if it is new, or if something names its hash. */
    Decision decide(List<StoredKey> blobs, NamedHashes needed) {
        Map<Boolean, List<StoredKey>> byStaying = blobs.stream()
                .collect(Collectors.partitioningBy(entry -> !isOld(entry) || needed.contains(hash(entry))));
        return new Decision(byStaying.getOrDefault(true, List.of()), byStaying.getOrDefault(false, List.of()));
    }

    /**
     * Whether an entry of the shared cache may be deleted: it was written, and has expired, before the limit.
     *
     * @param entry empty if it cannot be read. It then stays
     */
    boolean hasExpired(StoredKey cached, Optional<SharedCache.Entry> entry) {
        return isOld(cached)
                && entry.filter(read -> read.hasExpired(limit.toEpochMilli())).isPresent();
    }

    private boolean isOld(StoredKey entry) {
        return entry.written().isBefore(limit);
    }
}
