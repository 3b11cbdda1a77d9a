package io.mobula.run.asset;

import io.mobula.run.log.RecordReader;
import io.mobula.run.log.RecordWriter;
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
 */
public record StoredVersion(
        String asset,
        AssetReport report,
        long recordedMillis,
        Optional<Duration> maxAge,
        Optional<Producer> producer,
        Map<String, String> inputs) {
    /** The digits of a hash that make a version. */
    private static final int VERSION_DIGITS = 16;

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

    /** The first blocking check that has failed. */
    public Optional<CheckResult> blockingCheck() {
        return report.checks().stream().filter(CheckResult::blocks).findFirst();
    }

    public boolean isTooOld(long nowMillis) {
        return maxAge.filter(age -> nowMillis - recordedMillis > age.toMillis()).isPresent();
    }

    StoredVersion withLater(List<CheckResult> checks) {
        return new StoredVersion(asset, report.withLater(checks), recordedMillis, maxAge, producer, inputs);
    }

    byte[] toBytes() {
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
                .map(inputs, RecordWriter::text);
    }

    static StoredVersion read(byte[] record) {
        return read(new RecordReader(record));
    }

    static StoredVersion read(RecordReader in) {
        return new StoredVersion(
                in.text(),
                new AssetReport(in.text(), in.map(RecordReader::text), in.list(CheckResult::read)),
                in.number(),
                in.optional(RecordReader::number).map(Duration::ofMillis),
                in.optional(Producer::read),
                in.map(RecordReader::text));
    }
}
