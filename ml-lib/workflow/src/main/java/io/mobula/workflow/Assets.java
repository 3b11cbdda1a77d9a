package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.api.spi.PrintableText;
import io.mobula.api.spi.Transaction;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetReport;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.Staleness;
import io.mobula.run.asset.StoredVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Reads and changes the records of the {@linkplain Asset assets} of a cluster or, in an embedded program, of the user's
 * Mobula folder.
 *
 * <p>Delivery: a method that changes an asset returns when the change is on disk. Thread safety: any thread.
 */
public final class Assets {
    private final RunClient client;
    private final AssetStore store;

    Assets(RunClient client) {
        this.client = client;
        this.store = new AssetStore(client.storage().journal());
    }

    public static Assets on(Mobula mobula) {
        return new Assets(RunClient.of(mobula, WorkflowLoader.INSTANCE));
    }

    /** All assets that have a version, sorted by name. */
    public List<AssetStatus> list() {
        List<StoredVersion> current = store.all();
        Map<String, List<Staleness.Reason>> reasons = Staleness.of(current, store.registeredCode(), client.now());
        return current.stream()
                .map(latest -> AssetStatus.of(latest, Objects.requireNonNull(reasons.get(latest.asset()))))
                .toList();
    }

    /** Empty if the asset has no version. Costs as much as {@link #list}, because any asset may be among its inputs. */
    public Optional<AssetStatus> find(String name) {
        return list().stream().filter(asset -> asset.name().equals(name)).findFirst();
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

    /** The columns and first rows of the newest version; empty if the asset has none, or is not a table. */
    public Optional<TablePreview> preview(String name) {
        return store.current(AssetTexts.checkAsset(name))
                .flatMap(made -> made.report().hidden(TablePreview.KEY))
                .map(TablePreview::parse);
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
        var report = new AtomicReference<>(AssetReport.EMPTY.withVersion(StoredVersion.uniqueVersion()));
        details.accept(new AssetOutput(report::updateAndGet));
        Optional<Duration> maxAge =
                asset.statedAge().or(() -> store.current(asset.name()).flatMap(StoredVersion::maxAge));
        var made = new StoredVersion(asset.name(), report.get(), client.now(), maxAge, Optional.empty(), Map.of());
        var change = new Transaction();
        AssetStore.add(change, made);
        client.store().commit(change);
        store.trim(asset.name());
        return AssetVersion.of(made);
    }

    /**
     * Records a check of the latest version. A check that has passed replaces a failed one of its name, and so unblocks
     * the asset.
     *
     * <p>Failure: {@code ASSET_UNKNOWN} if the asset has no version.
     */
    public void check(String name, AssetCheck check) {
        StoredVersion latest = store.current(AssetTexts.checkAsset(name)).orElseThrow(() -> unknown(name));
        var change = new Transaction();
        AssetStore.add(change, name, latest.version(), check.stored());
        client.store().commit(change);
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

    static WorkflowException unknown(String name) {
        return new WorkflowException(
                WorkflowException.Code.ASSET_UNKNOWN,
                "Asset '" + PrintableText.of(name)
                        + "' has no version. `mobula assets` lists the assets that have one");
    }
}
