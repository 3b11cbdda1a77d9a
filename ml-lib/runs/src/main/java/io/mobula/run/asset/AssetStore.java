package io.mobula.run.asset;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.Registration;
import io.mobula.run.log.Streams;
import io.mobula.run.partition.StoredPartition;
import io.mobula.run.record.Header;
import io.mobula.run.record.RecordCodec;
import io.mobula.run.record.RecordJournal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the assets of a journal. Methods block.
 *
 * <p>A version or a check is written without a condition, so that it can join the transaction that ends a step, which
 * must not fail because of another run.
 *
 * <p>In place of the name of an asset, all methods but {@link #forget} also take the {@linkplain AssetAddress address} of a
 * partition.
 */
public record AssetStore(RecordJournal journal) {
    /** When an asset has more than twice these limits, its oldest versions are dropped until it is within them. */
    static final int KEPT_VERSIONS = 100;

    private static final int KEPT_BYTES = 1 << 20;
    private static final int DELETES_PER_COMMIT = 1_000;

    /** Adds a version to a transaction, as the newest one of its asset. */
    public static void add(Transaction change, StoredVersion made) {
        String stream = AssetAddress.stream(made.address());
        byte[] record = RecordCodec.bytes(made);
        change.setHeader(stream, record).append(stream, record);
        ModelStore.add(change, made);
        // The same version may have been checked before, and its new results must count.
        for (CheckResult check : made.report().checks())
            change.delete(checkPrefix(made.address(), made.version()) + check.name());
    }

    /** Adds a check of a recorded version to a transaction. It replaces an earlier one of its name. */
    public static void add(Transaction change, String asset, String version, CheckResult check) {
        RecordJournal.setHeader(change, checkPrefix(asset, version) + check.name(), check);
    }

    /** Records a version of data from outside. It keeps the maximum age of the version before. */
    public void addSource(String asset, Optional<StoredPartition> partition, VersionReport report, long nowMillis) {
        Optional<Duration> maxAge = current(AssetAddress.of(asset, partition)).flatMap(StoredVersion::maxAge);
        commit(new Transaction(), StoredVersion.ofSource(asset, partition, report, nowMillis, maxAge));
    }

    /** Commits a transaction together with a new version, and then drops old versions. Returns false after a conflict. */
    @CanIgnoreReturnValue
    public boolean commit(Transaction change, StoredVersion made) {
        add(change, made);
        if (journal.commit(change).isEmpty()) return false;
        trim(made.address());
        return true;
    }

    /**
     * Records what was learned about the newest version: another version of a source, or a further fact about the same
     * one. Does nothing if a newer version has come.
     */
    @CanIgnoreReturnValue
    public boolean correct(StoredVersion known, StoredVersion learned) {
        Header<StoredVersion> head = head(known.address());
        if (head.value()
                .filter(now -> now.version().equals(known.version()) && now.recordedMillis() == known.recordedMillis())
                .isEmpty()) return false;
        var change = new Transaction();
        if (!learned.version().equals(known.version())) return commit(head.expect(change), learned);
        return journal.commit(head.replace(change, learned)).isPresent();
    }

    /** The newest version, with all its checks. */
    public Optional<StoredVersion> current(String asset) {
        return head(asset).value();
    }

    /** Like {@link #current}, for a transaction that must fail if a newer version has come. */
    public Header<StoredVersion> head(String asset) {
        Header<StoredVersion> read = journal.header(AssetAddress.stream(asset), StoredVersion.class);
        return new Header<>(read.stream(), read.version(), read.value().map(this::withChecks));
    }

    /** The newest version of each asset, with all its checks, sorted by name. */
    public List<StoredVersion> all() {
        Map<String, List<CheckResult>> checks = checks(Streams.ASSET_CHECK.of());
        return newestIn(Streams.ASSET.of())
                .map(made -> withChecks(made, checks))
                .toList();
    }

    /** The newest version of each partition of an asset, with all its checks, sorted by key. */
    public List<StoredVersion> partitions(String asset) {
        String prefix = AssetAddress.of(asset, "");
        Map<String, List<CheckResult>> checks = checks(Streams.PARTITION_CHECK.of(prefix));
        return newestIn(Streams.PARTITION.of(prefix))
                .map(made -> withChecks(made, checks))
                .toList();
    }

    /** The assets of which a partition has a version, declared or not. It reads one page of each. */
    public List<String> withPartitionVersions() {
        String prefix = Streams.PARTITION.of();
        var names = new ArrayList<String>();
        for (List<Journal.Stream> page = journal.list(prefix, ""); !page.isEmpty(); ) {
            page.stream()
                    .map(stream -> AssetAddress.asset(stream.name().substring(prefix.length())))
                    .distinct()
                    .forEach(names::add);
            // A line break sorts right after the tab that begins the key.
            page = journal.list(prefix, prefix + names.getLast() + "\n");
        }
        return names;
    }

    /**
     * The keys of a source that has a file for each partition. Nobody declares its partitions, so these are the ones that
     * steps have read. Empty for an asset with declared partitions, or with a version as a whole.
     */
    public List<String> sourceKeys(String asset) {
        if (journal.find(Streams.ASSET.of(asset)).isPresent()
                || journal.find(Streams.PARTITION_SET.of(asset)).isPresent()) return List.of();
        return newestIn(Streams.PARTITION.of(AssetAddress.of(asset, "")))
                .filter(made -> made.producer().isEmpty())
                .flatMap(made -> AssetAddress.key(made.address()).stream())
                .toList();
    }

    /** The newest version of each asset and of each partition, declared or not, without the checks that came later. */
    public List<StoredVersion> newest() {
        return Stream.of(Streams.ASSET.of(), Streams.PARTITION.of())
                .flatMap(this::newestIn)
                .toList();
    }

    private Stream<StoredVersion> newestIn(String prefix) {
        return journal.headers(prefix, StoredVersion.class).stream().flatMap(header -> header.value().stream());
    }

    /** The kept versions with all their checks, the newest first. */
    public List<StoredVersion> versions(String asset) {
        Map<String, List<CheckResult>> checks = checks(checkPrefix(asset));
        return journal.records(AssetAddress.stream(asset), 0, StoredVersion.class).reversed().stream()
                .map(made -> withChecks(made, checks))
                .toList();
    }

    /** Adds the checks that were recorded after this record of a version. */
    StoredVersion withChecks(StoredVersion made) {
        return withChecks(made, checks(checkPrefix(made.address(), made.version())));
    }

    /** The code of the producing steps in each registered workflow. */
    public Map<String, Map<CodeKey, String>> registeredCode() {
        return Registration.all(journal).stream()
                .collect(Collectors.toMap(Registration::workflow, Registration::assetCodeByKey));
    }

    public boolean needsTrim(String asset) {
        return overfull(asset).isPresent();
    }

    /** Drops the oldest versions, if the asset has too many. Their checks go too, unless a pin has the version. */
    public void trim(String asset) {
        for (var stream = overfull(asset); stream.isPresent(); stream = overfull(asset)) {
            String name = stream.get().name();
            List<byte[]> kept = newestRecords(name);
            Transaction change = RecordJournal.expectUnchanged(new Transaction(), stream.get())
                    .delete(name);
            change.setHeader(name, stream.get().header());
            var prefixes = new HashSet<String>();
            for (byte[] record : kept) {
                change.append(name, record);
                prefixes.add(checkPrefix(
                        asset, RecordCodec.read(record, StoredVersion.class).version()));
            }
            for (Pin pin : new AssetPins(journal).list(asset, ""))
                prefixes.add(checkPrefix(asset, pin.version().version()));
            journal.listAll(checkPrefix(asset)).stream()
                    .filter(check -> !prefixes.contains(prefixOf(check.name())))
                    .limit(DELETES_PER_COMMIT)
                    .forEach(check -> change.delete(check.name()));
            journal.commit(change);
        }
    }

    /**
     * Deletes all versions, checks and pins. Returns false if the asset had no version. The numbers of a model stay, so
     * that none of them ever names other files.
     */
    public boolean forget(String asset) {
        String partitions = AssetAddress.of(asset, "");
        boolean existed = journal.find(Streams.ASSET.of(asset)).isPresent()
                || journal.find(Streams.PARTITION_SET.of(asset)).isPresent()
                || !journal.list(Streams.PARTITION.of(partitions), "").isEmpty();
        // The asset goes first, so that a crash cannot leave a version without its failed check.
        List<String> streams = Stream.concat(
                        Stream.of(Streams.ASSET.of(asset), Streams.PARTITION_SET.of(asset)),
                        Stream.of(
                                        Streams.PARTITION.of(partitions),
                                        Streams.PARTITION_CHECK.of(partitions),
                                        AssetPins.stream(asset, ""),
                                        checkPrefix(asset))
                                .flatMap(prefix -> journal.listAll(prefix).stream())
                                .map(Journal.Stream::name))
                .toList();
        for (int from = 0; from < streams.size(); from += DELETES_PER_COMMIT) {
            var change = new Transaction();
            streams.subList(from, Math.min(streams.size(), from + DELETES_PER_COMMIT))
                    .forEach(change::delete);
            journal.commit(change);
        }
        return existed;
    }

    private Optional<Journal.Stream> overfull(String asset) {
        return journal.find(AssetAddress.stream(asset)).filter(AssetStore::isOverfull);
    }

    static boolean isOverfull(Journal.Stream stream) {
        return stream.records() > 2 * KEPT_VERSIONS || stream.sizeBytes() > 2L * KEPT_BYTES;
    }

    /** The records of a stream that are within the limits, the oldest first. */
    List<byte[]> newestRecords(String stream) {
        var records = new ArrayList<byte[]>();
        journal.readBytes(stream, 0, records::add);
        var kept = new ArrayDeque<byte[]>();
        long keptBytes = 0;
        for (byte[] record : records.reversed()) {
            keptBytes += record.length;
            if (kept.size() == KEPT_VERSIONS || keptBytes > KEPT_BYTES) break;
            kept.addFirst(record);
        }
        return List.copyOf(kept);
    }

    /** The checks in the streams with this prefix, by the prefix of their version. */
    private Map<String, List<CheckResult>> checks(String prefix) {
        return journal.headers(prefix, CheckResult.class).stream()
                .collect(Collectors.groupingBy(
                        header -> prefixOf(header.stream()),
                        Collectors.flatMapping(header -> header.value().stream(), Collectors.toList())));
    }

    private static StoredVersion withChecks(StoredVersion made, Map<String, List<CheckResult>> checks) {
        return made.withLater(checks.getOrDefault(checkPrefix(made.address(), made.version()), List.of()));
    }

    /** Names and versions contain no tabs, so tabs separate them. */
    private static String checkPrefix(String asset) {
        return AssetAddress.checkPrefix(asset);
    }

    private static String checkPrefix(String asset, String version) {
        return checkPrefix(asset) + version + "\t";
    }

    private static String prefixOf(String checkStream) {
        return checkStream.substring(0, checkStream.lastIndexOf('\t') + 1);
    }
}
