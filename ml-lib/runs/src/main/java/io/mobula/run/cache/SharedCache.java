package io.mobula.run.cache;

import io.mobula.api.spi.UnreadableRecord;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.ArtifactUse;
import io.mobula.run.log.Digests;
import io.mobula.run.log.StepCache;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.StoredRecord;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Results of steps by their keys, in a store that several journals use. */
public interface SharedCache {
    /** A larger entry is not stored, and a larger file is not read. */
    int MAX_BYTES = 2 << 20;

    Optional<byte[]> get(String key) throws IOException;

    void put(String key, byte[] entry) throws IOException;

    /**
     * A result with the versions that its step has made. The stored form ends with its own SHA-256 hash.
     *
     * @param ageMillis that of its step's cache. No step gets it later, so a prune may then delete it
     */
    @StoredRecord(33)
    record Entry(
            @Field(1) String key,
            @Field(2) long madeMillis,
            @Field(3) long ageMillis,
            @Field(4) StepCache.Entry result,
            @Field(5) List<StoredVersion> versions) {
        private static final int HASH_BYTES = 32;

        public boolean hasExpired(long nowMillis) {
            return nowMillis - madeMillis > ageMillis;
        }

        /** The entry for another journal, in which the ids of the first one's runs mean nothing. */
        public Entry from(ArtifactUse.Origin step) {
            List<ArtifactUse> uses = result.artifacts().stream()
                    .map(use -> new ArtifactUse(
                            use.name(),
                            use.sha256(),
                            use.sizeBytes(),
                            use.location(),
                            use.isRead() ? ArtifactUse.Origin.UNKNOWN : step,
                            use.store()))
                    .toList();
            return new Entry(
                    key, madeMillis, ageMillis, new StepCache.Entry(result.value(), uses, result.reads()), versions);
        }

        public byte[] toBytes() {
            byte[] record = RecordCodec.bytes(this);
            byte[] all = Arrays.copyOf(record, record.length + HASH_BYTES);
            System.arraycopy(Digests.sha256(record), 0, all, record.length, HASH_BYTES);
            return all;
        }

        /** Empty if the bytes are damaged, or in an unknown format. */
        public static Optional<Entry> read(byte[] all) {
            if (all.length <= HASH_BYTES) return Optional.empty();
            byte[] record = Arrays.copyOf(all, all.length - HASH_BYTES);
            if (!Arrays.equals(Digests.sha256(record), Arrays.copyOfRange(all, record.length, all.length)))
                return Optional.empty();
            try {
                return Optional.of(RecordCodec.read(record, Entry.class));
            } catch (UnreadableRecord otherFormat) {
                return Optional.empty();
            }
        }
    }
}
