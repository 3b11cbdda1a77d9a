package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetAddress;
import io.mobula.run.asset.AssetPins;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.PartitionStore;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.partition.StoredPartition;
import io.mobula.workflow.catalog.FileLook;
import io.mobula.workflow.folder.Pruner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and changes the records of the {@linkplain Asset assets} of a cluster or, in an embedded program, of the user's
 * Mobula folder.
 *
 * <p>Delivery: a method that changes an asset returns when the change is on disk. Thread safety: any thread.
 */
public final class Assets {
    private static final Logger LOG = LoggerFactory.getLogger(Assets.class);

    private final RunClient client;
    private final AssetStore store;

    private final boolean looksAtFiles;

    Assets(RunClient client) {
        this(client, true);
    }

    private Assets(RunClient client, boolean looksAtFiles) {
        this.looksAtFiles = looksAtFiles;
        this.client = client;
        this.store = new AssetStore(client.journal());
    }

    public static Assets on(Mobula mobula) {
        return new Assets(RunClient.of(mobula, WorkflowLoader.INSTANCE));
    }

    /**
     * A client whose states come from the records alone, without a look at the files of a {@link Catalog}. Use it to ask
     * often. It sees changed files once a step, a refresh or {@link #observe} has.
     */
    public Assets fromRecords() {
        return new Assets(client, false);
    }

    /** All assets that have a version, sorted by name. */
    public List<AssetStatus> list() {
        return status(reader -> {
            var names = new TreeSet<>(reader.readAll());
            names.addAll(store.withPartitionVersions());
            var states = new AssetStates(reader, List.copyOf(names));
            return names.stream().flatMap(name -> states.status(name).stream()).toList();
        });
    }

    /** Empty if the asset has no version. Reads only the asset and those that it was made from. */
    public Optional<AssetStatus> find(String name) {
        return name.contains("\t")
                ? Optional.empty()
                : status(reader -> new AssetStates(reader, List.of(name)).status(name));
    }

    /**
     * The state of each partition. Empty if the asset has no partitions, or no registration or version has declared them
     * yet. Partitions by file appear with the asset's first version, share its newest one, and are read from its store.
     * A source with {@code {partition}} in its path has the partitions that steps have read.
     */
    public Optional<AssetPartitions> partitions(String name) {
        return status(reader -> new AssetStates(reader, List.of(AssetTexts.checkAsset(name)))
                .partitions(name)
                .or(() -> FilePartitionStates.of(reader, name)));
    }

    /** The names of the assets that have partitions by time or name, sorted. Unlike {@link #list}, it has those without a version too. */
    public List<String> partitioned() {
        var names = new TreeSet<>(new PartitionStore(store.journal()).assets());
        for (String name : store.withPartitionVersions())
            if (!names.contains(name) && !store.sourceKeys(name).isEmpty()) names.add(name);
        return List.copyOf(names);
    }

    /** Makes the missing and stale partitions of an asset, or the asset itself, and before them those of its inputs. */
    @CanIgnoreReturnValue
    public RefreshStatus refresh(String name) throws InterruptedException {
        return refresh(Refresh.of(name));
    }

    /** Carries out a refresh, and returns at its end, also if jobs have failed. {@link Refreshes} has the details. */
    @CanIgnoreReturnValue
    public RefreshStatus refresh(Refresh refresh) throws InterruptedException {
        var refreshes = new Refreshes(client);
        return refreshes.await(refreshes.start(refresh), _ -> {});
    }

    /** Adds names to a set of {@link Partitions#added}. Their partitions are missing until a refresh makes them. */
    public void addPartitions(String set, Collection<String> names) {
        names.forEach(AssetTexts::checkKey);
        new PartitionStore(store.journal())
                .addNames(AssetTexts.checkName("the name of a set of partitions", set), names);
    }

    /** Takes names out of a set, so that no step reads their partitions any more. Their records and data stay. */
    public void removePartitions(String set, Collection<String> names) {
        new PartitionStore(store.journal())
                .removeNames(AssetTexts.checkName("the name of a set of partitions", set), names);
    }

    /** Like {@link #versions(String)}, for one partition. */
    public List<AssetVersion> versions(String name, String partition) {
        return store.versions(AssetAddress.of(AssetTexts.checkAsset(name), partition)).stream()
                .map(AssetVersion::of)
                .toList();
    }

    /** The kept versions, the newest first. At least the newest 100 are kept, or those that fit into 1 MiB. */
    public List<AssetVersion> versions(String name) {
        return store.versions(AssetTexts.checkAsset(name)).stream()
                .map(AssetVersion::of)
                .toList();
    }

    /** The branch {@code main} of an asset that is a folder, or that becomes one with its first commit. */
    public VersionedFolder folder(Asset asset, ArtifactStore files) {
        return new VersionedFolder(client, asset, files, VersionedFolder.MAIN);
    }

    /** The branch {@code main} of an asset, in the store of its newest version; empty if that is not a folder. */
    public Optional<VersionedFolder> folder(String name) {
        return store.current(AssetTexts.checkAsset(name))
                .flatMap(made -> FolderSnapshot.storeOf(made.report()))
                .map(files -> folder(Asset.named(name), files));
    }

    /**
     * Deletes the snapshots of a store that no version, pin, run or cached step names, and the files that only they have.
     * Plain artifacts stay.
     *
     * <p>Failure: {@code STORE_NOT_PRUNED} if another journal uses the store; nothing is deleted then.
     */
    @CanIgnoreReturnValue
    public Prune.Result prune(Prune request) throws IOException {
        return new Pruner(request.store.keys(), client.storage(), Instant.now().minus(request.grace), request.isDryRun)
                .run(request.retired);
    }

    /** The columns and first rows of the newest version; empty if the asset has none, or is not a table. */
    public Optional<TablePreview> preview(String name) {
        return store.current(AssetTexts.checkAsset(name)).flatMap(TablePreview::of);
    }

    /** Like {@link #preview(String)}, for one partition. */
    public Optional<TablePreview> preview(String name, String partition) {
        return store.current(AssetAddress.of(AssetTexts.checkAsset(name), partition))
                .flatMap(TablePreview::of);
    }

    /** The newest commit on each branch of a folder other than {@code main}, sorted by branch. Needs no store. */
    public Map<String, AssetVersion> branches(String name) {
        return VersionedFolder.heads(new AssetPins(store.journal()), AssetTexts.checkAsset(name));
    }

    /**
     * Hashes the files of all assets that a {@link Catalog} has located. It records a version of each changed source, and
     * notes each output that is changed or gone. Steps and refreshes do this themselves for the assets that they need.
     *
     * @return the names of the changed assets
     */
    @CanIgnoreReturnValue
    public List<String> observe() {
        try {
            return FileLook.record(client).stream()
                    .map(StoredVersion::asset)
                    .distinct()
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException("Could not hash the files of an asset: " + failure, failure);
        }
    }

    /** Records that data from outside has changed, with a version that no other record has. */
    @CanIgnoreReturnValue
    public AssetVersion record(Asset asset) {
        return record(asset, _ -> {});
    }

    /**
     * Records a version of data from outside. An asset without a {@link Asset#maxAge} keeps the one that it had.
     *
     * @param details sets the version, metadata and checks
     */
    @CanIgnoreReturnValue
    public AssetVersion record(Asset asset, Consumer<AssetOutput> details) {
        return record(asset, Optional.empty(), details);
    }

    /**
     * Records a version of one partition of data from outside.
     *
     * @param asset must state its {@link Asset#partitions}, unless they are known already
     */
    @CanIgnoreReturnValue
    public AssetVersion record(Asset asset, String partition, Consumer<AssetOutput> details) {
        return record(asset, Optional.of(partition), details);
    }

    private AssetVersion record(Asset asset, Optional<String> key, Consumer<AssetOutput> details) {
        AssetReader reader = reader();
        if (asset.partitionSet().isPresent()) reader.assume(asset.name(), asset.partitionSet());
        Optional<StoredPartition> partition = partition(reader, asset.name(), key);
        String address = AssetAddress.of(asset.name(), partition);
        var report = new AtomicReference<>(VersionReport.EMPTY.withVersion(StoredVersion.uniqueVersion()));
        details.accept(new AssetOutput(report::updateAndGet));
        FolderSnapshot.storeOf(report.get()).ifPresent(files -> files.noteWriter(client.storage()));
        Optional<Duration> maxAge =
                asset.statedAge().or(() -> store.current(address).flatMap(StoredVersion::maxAge));
        var made = StoredVersion.ofSource(asset.name(), partition, report.get(), client.now(), maxAge);
        var change = new Transaction();
        if (asset.partitionSet().isPresent()) PartitionStore.declare(change, asset.name(), asset.partitionSet());
        store.commit(change, made);
        return AssetVersion.of(made);
    }

    /**
     * Records a check of the latest version. A check that has passed replaces a failed one of its name, and so unblocks
     * the asset.
     *
     * <p>Failure: {@code ASSET_UNKNOWN} if the asset has no version.
     */
    public void check(String name, AssetCheck check) {
        check(name, Optional.empty(), check);
    }

    /** Like {@link #check(String, AssetCheck)}, for one partition. */
    public void check(String name, String partition, AssetCheck check) {
        check(name, Optional.of(partition), check);
    }

    private void check(String name, Optional<String> key, AssetCheck check) {
        boolean isSource = !store.sourceKeys(AssetTexts.checkAsset(name)).isEmpty();
        if (isSource && key.isEmpty())
            throw new IllegalArgumentException("Asset " + name + " has a file for each partition. Name one of them");
        String address = isSource
                ? AssetAddress.of(name, key.orElseThrow())
                : AssetAddress.of(name, partition(reader(), name, key));
        StoredVersion latest = store.current(address).orElseThrow(() -> unknown(AssetAddress.describe(address)));
        var change = new Transaction();
        AssetStore.add(change, address, latest.version(), check.stored());
        store.journal().commit(change);
    }

    /**
     * Deletes the records of an asset, but not its data. The assets that were made from it no longer count it.
     *
     * @return false if the asset had no version
     */
    @CanIgnoreReturnValue
    public boolean forget(String name) {
        return store.forget(AssetTexts.checkAsset(name));
    }

    private <T> T status(Function<AssetReader, T> question) {
        if (!looksAtFiles) return question.apply(reader());
        return FileLook.ask(client, FileLook.Reach.OUTPUTS, reader -> {
            T answer = question.apply(reader.forStatus());
            reader.uncheckedNote().ifPresent(LOG::warn);
            return answer;
        });
    }

    private AssetReader reader() {
        return new AssetReader(store.journal(), client.now());
    }

    private static Optional<StoredPartition> partition(AssetReader reader, String asset, Optional<String> key) {
        if (key.isEmpty() && reader.partitions(asset).isPresent())
            throw new IllegalArgumentException("Asset " + asset + " has partitions: "
                    + reader.partitions(asset).get() + ". Name one of them");
        return key.map(given -> reader.require(asset, given));
    }

    static WorkflowException unknown(String name) {
        return new WorkflowException(
                WorkflowException.Code.ASSET_UNKNOWN,
                "Asset '" + PrintableText.of(name)
                        + "' has no version. `mobula assets` lists the assets that have one. A source of a catalog gets"
                        + " one when a step reads it");
    }
}
