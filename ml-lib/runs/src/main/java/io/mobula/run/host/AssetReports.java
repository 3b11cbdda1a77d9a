package io.mobula.run.host;

import io.mobula.run.asset.AssetReport;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The facts that the body of one attempt has given about its assets.
 *
 * @param isResultEmpty whether the result says nothing about the data, so that its digest cannot be a version
 */
public record AssetReports(Map<String, AssetReport> byAsset, boolean isResultEmpty) {
    static final AssetReports NONE = new AssetReports(Map.of(), false);

    /** In place of an asset's name: the version and metadata of the result, for each asset without its own version. */
    public static final String RESULT = "";

    public AssetReport of(String asset) {
        AssetReport own = byAsset.getOrDefault(asset, AssetReport.EMPTY);
        AssetReport result = byAsset.get(RESULT);
        if (result == null || !own.version().isEmpty()) return own;
        var metadata = new LinkedHashMap<>(own.metadata());
        metadata.putAll(result.metadata());
        return new AssetReport(result.version(), metadata, own.checks());
    }
}
