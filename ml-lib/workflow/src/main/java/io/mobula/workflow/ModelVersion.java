package io.mobula.workflow;

import io.mobula.api.CanIgnoreReturnValue;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.ModelStore;
import io.mobula.run.asset.VersionReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One version of a {@linkplain Models model}, as it was when it was read.
 *
 * @param number counts from 1
 * @param deployments those that serve this version, or keep it for a rollback
 * @param asset the version of the model's asset, with the run that has made it, its inputs and its checks
 */
public record ModelVersion(
        String model,
        int number,
        Map<String, Double> metrics,
        List<String> aliases,
        List<String> deployments,
        AssetVersion asset) {

    /** Names exactly this version, such as {@code delays@7}. */
    public String reference() {
        return model + "@" + number;
    }

    /** The id of the run that has made it; empty if it was added outside a run. */
    public Optional<String> run() {
        return asset.producer().map(AssetVersion.Step::run);
    }

    /** The first blocking check that it has failed. */
    public Optional<AssetCheck> blockedBy() {
        return asset.checks().stream().filter(check -> check.stored().blocks()).findFirst();
    }

    public FolderSnapshot files() throws IOException {
        return FolderSnapshot.of(asset).orElseThrow();
    }

    /** Writes the files into a folder that is empty or does not exist, and returns it. */
    @CanIgnoreReturnValue
    public Path copyTo(Path folder) throws IOException {
        return files().copyTo(folder);
    }

    /** Marks the version in a report as one of a model. */
    static VersionReport addTo(VersionReport report, Map<String, ? extends Number> metrics) {
        VersionReport marked = report.withMetadata(ModelStore.MARK, "true");
        for (var metric : new TreeMap<>(metrics).entrySet()) {
            // The text of a float keeps 0.1f from becoming 0.10000000149.
            double value = metric.getValue() instanceof Float small
                    ? Double.parseDouble(small.toString())
                    : metric.getValue().doubleValue();
            marked = marked.withMetadata(
                    ModelStore.METRIC + AssetTexts.checkName("the name of a metric", metric.getKey()),
                    Double.toString(value));
        }
        return marked;
    }

    static ModelVersion of(ModelStore.Numbered version) {
        return new ModelVersion(
                version.stored().asset(),
                version.number(),
                Collections.unmodifiableMap(ModelStore.metrics(version.stored())),
                version.pinned(ModelStore.ALIAS),
                version.pinned(ModelStore.DEPLOYMENT).stream()
                        .map(pin -> pin.substring(0, pin.lastIndexOf(':')))
                        .toList(),
                AssetVersion.of(version.stored()));
    }
}
