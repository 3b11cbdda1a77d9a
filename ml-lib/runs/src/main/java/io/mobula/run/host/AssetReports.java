package io.mobula.run.host;

import io.mobula.run.asset.AssetReport;
import io.mobula.run.asset.VersionReport;
import java.util.HashMap;
import java.util.Map;

/** {@link StepReports} on their way from a host to a decider, which may be of another release. */
public record AssetReports(Map<String, AssetReport> byAsset, boolean isResultEmpty) {
    static final AssetReports NONE = new AssetReports(Map.of(), false);

    static AssetReports pack(StepReports reports) {
        var packed = new HashMap<String, AssetReport>();
        reports.byAsset().forEach((asset, report) -> packed.put(asset, AssetReport.pack(report)));
        return new AssetReports(Map.copyOf(packed), reports.isResultEmpty());
    }

    public StepReports unpack() {
        var reports = new HashMap<String, VersionReport>();
        byAsset.forEach((asset, packed) -> reports.put(asset, packed.unpack()));
        return new StepReports(reports, isResultEmpty);
    }
}
