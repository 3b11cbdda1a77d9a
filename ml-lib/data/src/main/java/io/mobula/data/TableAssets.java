package io.mobula.data;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.api.Mobula;
import io.mobula.data.asset.AssetSource;
import io.mobula.data.asset.AssetWriter;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.Assets;
import io.mobula.workflow.Catalog;
import io.mobula.workflow.catalog.AssetData;
import java.util.Optional;

/**
 * Reads and saves tables by the names of their assets. The {@link Catalog} of the workflow says where they are.
 *
 * {@snippet :
 * w.task("late").reads("flights").produces("late").run(() ->
 *         TableAssets.save("late", TableAssets.read("flights").where("delay > 15")));
 * }
 *
 * <p>Failure: {@code IllegalStateException} if the step does not declare the asset, or its workflow has no catalog. An
 * action throws {@code IllegalArgumentException} if the version does not exist, or no longer has its files.
 */
public final class TableAssets {
    private TableAssets() {}

    /**
     * In a step, the data that the step reads, with the rows of all its input partitions in their order. Elsewhere, the
     * version that is the newest when an action begins; of an asset with partitions, all those that are made.
     *
     * <p>A column without values takes the type that the other partitions have. Until then its type is {@code NULL}.
     */
    public static DataTable read(String asset) {
        return DataTable.from(new AssetSource(asset, AssetData.of(asset)));
    }

    /** An earlier version, which may be shortened to its beginning. Only a table in a store keeps the files of old versions. */
    public static DataTable read(String asset, String version) {
        return DataTable.from(new AssetSource(asset, AssetData.of(asset, version)));
    }

    /** The files at a location, such as one of {@link Catalog#find}, whether or not they have a version. */
    public static DataTable read(AssetLocation location) {
        return DataTable.from(AssetSource.at(location));
    }

    /**
     * Computes a table as the data of an asset that the step on this thread produces, and returns the number of rows. It
     * replaces the table at the asset's location. Without an entry in the catalog, it goes to the catalog's store as Parquet.
     */
    @CanIgnoreReturnValue
    public static long save(String asset, DataTable table) {
        Optional<AssetLocation> location = AssetData.output(asset);
        Optional<ArtifactStore> store =
                location.isPresent() ? Optional.empty() : Catalog.current().store();
        if (location.isEmpty() && store.isEmpty())
            throw new IllegalStateException(
                    "The catalog has no entry for asset '" + asset + "', and no store. Add one of them");
        AssetWriter.Written written = table.run(
                Mobula.current(),
                (job, stage) -> location.isPresent()
                        ? new AssetWriter(job, stage).to(asset, location.get())
                        : new AssetWriter(job, stage)
                                .toStore(store.orElseThrow(), AssetData.notes(asset, store.get())));
        written.addTo(AssetOutput.of(asset));
        return written.preview().rowCount();
    }

    /** Outside workflows, computes a table into a store, and records it as the newest version of an asset. */
    @CanIgnoreReturnValue
    public static AssetVersion save(Mobula mobula, Asset asset, DataTable table, ArtifactStore store) {
        AssetWriter.Written written = table.run(mobula, (job, stage) -> new AssetWriter(job, stage).toStore(store));
        return Assets.on(mobula).record(asset, written::addTo);
    }
}
