package io.mobula.run.host;

import io.mobula.run.asset.VersionReport;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The facts that the body of one attempt has given about its assets.
 *
 * @param isResultEmpty whether the result says nothing about the data, so that its digest cannot be a version
 */
public record StepReports(Map<String, VersionReport> byAsset, boolean isResultEmpty) {
    /** In place of an asset's name: the version and metadata of the result, for each asset without its own version. */
    public static final String RESULT = "";

    static final StepReports NONE = new StepReports(Map.of(), false);

    public VersionReport of(String asset) {
        VersionReport own = byAsset.getOrDefault(asset, VersionReport.EMPTY);
        VersionReport result = byAsset.get(RESULT);
        if (result == null || !own.version().isEmpty()) return own;
        var metadata = new LinkedHashMap<>(own.metadata());
        metadata.putAll(result.metadata());
        return own.with(result.version(), metadata);
    }
}
