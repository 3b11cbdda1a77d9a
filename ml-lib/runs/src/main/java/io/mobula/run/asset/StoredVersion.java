package io.mobula.run.asset;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.StoredPartition;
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
 */
public record StoredVersion(
        String asset,
        AssetReport report,
        long recordedMillis,
        Optional<Duration> maxAge,
        Optional<Producer> producer,
        Map<String, String> inputs,
        Optional<StoredPartition> partition,
        Map<String, InputMapping> mappings) {
    /** The digits of a hash that make a version. */
    private static final int VERSION_DIGITS = 16;

    private static final String BEGUN_EARLY = "begun early";

    /** A version of an asset without partitions. */
    public StoredVersion(
            String asset,
            AssetReport report,
            long recordedMillis,
            Optional<Duration> maxAge,
            Optional<Producer> producer,
            Map<String, String> inputs) {
        this(asset, report, recordedMillis, maxAge, producer, inputs, Optional.empty(), Map.of());
    }

    /** A version that is the same for equal records. */
    public static String digest(RecordWriter contents) {
        return contents.sha256().substring(0, VERSION_DIGITS);
    }

    /** A version that no other record has. */
    public static String uniqueVersion() {
        return digest(new RecordWriter().text(UUID.randomUUID().toString()));
    }

    public String version() {
        return report.version();
    }

    /** See {@link AssetAddress}. */
    public String address() {
        return AssetAddress.of(asset, partition);
    }

    /** Notes if its step began during its period. It may lack the rest then, even if the step ended after the period. */
    public StoredVersion begunAt(long millis) {
        if (partition.filter(own -> !own.hasEnded(millis)).isEmpty()) return this;
        return new StoredVersion(
                asset,
                report.withHidden(BEGUN_EARLY, ""),
                recordedMillis,
                maxAge,
                producer,
                inputs,
                partition,
                mappings);
    }

    /** Whether it was begun during its period, which has ended since. */
    boolean isIncomplete(long nowMillis) {
        return partition
                .filter(own -> own.hasEnded(nowMillis)
                        && (!own.hasEnded(recordedMillis)
                                || report.hidden(BEGUN_EARLY).isPresent()))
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

    StoredVersion withLater(List<CheckResult> checks) {
        return new StoredVersion(
                asset, report.withLater(checks), recordedMillis, maxAge, producer, inputs, partition, mappings);
    }

    public byte[] toBytes() {
        return writeTo(new RecordWriter()).toBytes();
    }

    RecordWriter writeTo(RecordWriter out) {
        return out.text(asset)
                .text(report.version())
                .map(report.metadata(), RecordWriter::text)
                .list(report.checks(), CheckResult::write)
                .number(recordedMillis)
                .optional(maxAge.map(Duration::toMillis), RecordWriter::number)
                .optional(producer, Producer::write)
                .map(inputs, RecordWriter::text)
                .optional(partition, StoredPartition::write)
                .map(mappings, InputMapping::write);
    }

    public static StoredVersion read(byte[] record) {
        return read(new RecordReader(record));
    }

    static StoredVersion read(RecordReader in) {
        return new StoredVersion(
                in.text(),
                new AssetReport(in.text(), in.map(RecordReader::text), in.list(CheckResult::read)),
                in.number(),
                in.optional(RecordReader::number).map(Duration::ofMillis),
                in.optional(Producer::read),
                in.map(RecordReader::text),
                in.hasMore() ? in.optional(StoredPartition::read) : Optional.empty(),
                in.hasMore() ? in.map(InputMapping::read) : Map.of());
    }
}
