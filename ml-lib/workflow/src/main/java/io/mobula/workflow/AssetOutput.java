package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.StoredPreview;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.host.ArtifactTracker;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Takes the version, the metadata and the checks of an {@link Asset} that is being made. They are recorded together when
 * the body returns, and dropped if it throws.
 *
 * {@snippet :
 * AssetOutput.of("shop.orders").metadata("rows", rows).check("not empty", CheckLevel.BLOCK, rows > 0);
 * }
 *
 * <p>Failure: {@code IllegalArgumentException} for a wrong name, and for more than 50 checks or entries of metadata.
 *
 * <p>Thread safety: any thread.
 */
public final class AssetOutput {
    private final Consumer<UnaryOperator<VersionReport>> report;

    AssetOutput(Consumer<UnaryOperator<VersionReport>> report) {
        this.report = report;
    }

    /**
     * The output of the step that runs on this thread. The step fails unless it declares that it produces the asset.
     *
     * <p>Failure: {@link IllegalStateException} if no step runs on this thread.
     */
    public static AssetOutput of(String asset) {
        AssetTexts.checkAsset(asset);
        ArtifactTracker step = ArtifactTracker.find()
                .orElseThrow(() -> new IllegalStateException(
                        "No step of a workflow runs on this thread. Outside steps, use Assets.on(mobula).record(…)"));
        return new AssetOutput(change -> step.report(asset, change));
    }

    public static AssetOutput of(Asset asset) {
        return of(asset.name());
    }

    /** Sets the version, such as the id of a snapshot or the hash of a file. Equal versions mean equal data. */
    @CanIgnoreReturnValue
    public AssetOutput version(String version) {
        report.accept(before -> before.withVersion(version));
        return this;
    }

    /** Makes a snapshot the version, so that {@link FolderSnapshot#of} finds its files. */
    @CanIgnoreReturnValue
    public AssetOutput folder(FolderSnapshot snapshot) {
        ArtifactTracker.find().ifPresent(snapshot::noteSaved);
        report.accept(snapshot::addTo);
        return this;
    }

    /**
     * Makes a snapshot the version, like {@link #folder}, and a numbered version of the {@linkplain Models model} with the
     * name of this asset.
     *
     * @param metrics up to 40 numbers that describe it, such as {@code auc}
     */
    @CanIgnoreReturnValue
    public AssetOutput model(FolderSnapshot files, Map<String, ? extends Number> metrics) {
        if (files.fileCount() == 0)
            throw new IllegalArgumentException("A model needs at least one file, but its folder is empty");
        report.accept(before -> ModelVersion.addTo(before, metrics));
        return folder(files);
    }

    /** Adds the text of a value, such as a row count. It is cut after 500 characters. */
    @CanIgnoreReturnValue
    public AssetOutput metadata(String key, @Nullable Object value) {
        String text = String.valueOf(value);
        report.accept(before -> before.withMetadata(key, text));
        return this;
    }

    /** Records the first rows of a table, which the dashboard shows. A table that is saved as an asset does this itself. */
    @CanIgnoreReturnValue
    public AssetOutput preview(TablePreview table) {
        StoredPreview stored = table.stored();
        report.accept(before -> before.withPreview(stored));
        return this;
    }

    @CanIgnoreReturnValue
    public AssetOutput check(String name, CheckLevel level, boolean passed) {
        return check(new AssetCheck(name, level, passed, ""));
    }

    /** Adds a check. If a blocking one has failed, the version is recorded as blocked, and the step fails without a retry. */
    @CanIgnoreReturnValue
    public AssetOutput check(AssetCheck check) {
        report.accept(before -> before.withCheck(check.stored()));
        return this;
    }
}
