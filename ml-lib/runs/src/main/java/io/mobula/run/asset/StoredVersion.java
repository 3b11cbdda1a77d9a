package io.mobula.run.asset;

import io.mobula.run.log.Digests;
import io.mobula.run.log.HashInput;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * One making of an asset.
 *
 * @param report always has a version
 * @param producer empty for data from outside
 * @param inputs the version of each asset that it was made from; empty for an asset that had none
 * @param mappings those of the inputs that do not have the default one
 * @param flaw why the version must be made again, if that was found later. Only the newest version has it
 */
@StoredRecord(40)
public record StoredVersion(
        @Field(1) String asset,
        @Field(2) VersionReport report,
        @Field(3) long recordedMillis,
        @Field(4) Optional<Duration> maxAge,
        @Field(5) Optional<Producer> producer,
        @Field(6) Map<String, String> inputs,
        @Field(7) Optional<StoredPartition> partition,
        @Field(8) Map<String, InputMapping> mappings,
        @Field(9) Optional<Flaw> flaw) {
    /** The order is stored. */
    public enum Flaw {
        FILES_GONE,
        FILES_CHANGED,
        /** A forced refresh has asked for a new version. */
        FORCED,
        /** The undo of its step has begun. */
        UNDONE
    }

    /** A new version. */
    public StoredVersion(
            String asset,
            VersionReport report,
            long recordedMillis,
            Optional<Duration> maxAge,
            Optional<Producer> producer,
            Map<String, String> inputs,
            Optional<StoredPartition> partition,
            Map<String, InputMapping> mappings) {
        this(asset, report, recordedMillis, maxAge, producer, inputs, partition, mappings, Optional.empty());
    }

    /** A version of data from outside. */
    public static StoredVersion ofSource(
            String asset,
            Optional<StoredPartition> partition,
            VersionReport report,
            long nowMillis,
            Optional<Duration> maxAge) {
        return new StoredVersion(asset, report, nowMillis, maxAge, Optional.empty(), Map.of(), partition, Map.of());
    }

    /** A version that is the same for equal records. */
    public static String digest(HashInput contents) {
        return Digests.shortHex(contents.toBytes());
    }

    /** A version that no other record has. */
    public static String uniqueVersion() {
        return digest(new HashInput().text(UUID.randomUUID().toString()));
    }

    public String version() {
        return report.version();
    }

    /** See {@link AssetAddress}. */
    public String address() {
        return AssetAddress.of(asset, partition);
    }

    /** The place that this asset or an input had when the version was made. Empty if its run had no catalog. */
    public Optional<Place> place(String ofAsset) {
        return Optional.ofNullable(report.places().get(ofAsset));
    }

    /** Notes if its step began during its period. It may lack the rest then, even if the step ended after the period. */
    public StoredVersion begunAt(long millis) {
        if (partition.filter(own -> !own.hasEnded(millis)).isEmpty()) return this;
        return new StoredVersion(
                asset, report.begunEarly(), recordedMillis, maxAge, producer, inputs, partition, mappings);
    }

    /** Whether it was begun during its period, which has ended since. */
    boolean isIncomplete(long nowMillis) {
        return partition
                .filter(own -> own.hasEnded(nowMillis) && (!own.hasEnded(recordedMillis) || report.wasBegunEarly()))
                .isPresent();
    }

    /** The first blocking check that has failed. */
    public Optional<CheckResult> blockingCheck() {
        return report.checks().stream().filter(CheckResult::blocks).findFirst();
    }

    public boolean isTooOld(long nowMillis) {
        return isIncomplete(nowMillis)
                || maxAge.filter(age -> nowMillis - recordedMillis > age.toMillis())
                        .isPresent();
    }

    /** Whether its step must run again, whatever its files and its cache say. */
    public boolean isForced() {
        return flaw.equals(Optional.of(Flaw.FORCED)) || isUndone();
    }

    public boolean isUndone() {
        return flaw.equals(Optional.of(Flaw.UNDONE));
    }

    public StoredVersion withFlaw(Optional<Flaw> found) {
        return new StoredVersion(asset, report, recordedMillis, maxAge, producer, inputs, partition, mappings, found);
    }

    /** A step for each file must not reuse the outputs of this version either. */
    StoredVersion forced() {
        return withReport(report.fileState()
                        .map(state -> report.withFileState(
                                new StoredFileState(state.source(), state.input(), state.ledger(), "", state.glob())))
                        .orElse(report))
                .withFlaw(Optional.of(Flaw.FORCED));
    }

    public StoredVersion withProducer(Producer step) {
        return new StoredVersion(
                asset, report, recordedMillis, maxAge, Optional.of(step), inputs, partition, mappings, flaw);
    }

    StoredVersion withInputs(Map<String, String> versions) {
        return new StoredVersion(asset, report, recordedMillis, maxAge, producer, versions, partition, mappings, flaw);
    }

    /** The version of a source whose files now have these contents. */
    public StoredVersion withFiles(Located files, long nowMillis) {
        return ofSource(asset, partition, files.addTo(VersionReport.EMPTY), nowMillis, maxAge);
    }

    StoredVersion withLater(List<CheckResult> checks) {
        return withReport(report.withLater(checks));
    }

    private StoredVersion withReport(VersionReport other) {
        return new StoredVersion(asset, other, recordedMillis, maxAge, producer, inputs, partition, mappings, flaw);
    }
}
