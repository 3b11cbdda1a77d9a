package io.mobula.notification.lineage.exec;

import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.StoredPreview;
import io.mobula.run.asset.StoredPreview.Column;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import java.net.URL;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Writes versions of assets as OpenLineage's datasets. It reads the record of each version once. */
final class DatasetJson {
    private static final Pattern URL = Pattern.compile("(([a-z][a-z0-9+.-]*)://[^/]+)/(.+)");

    private final String namespace;
    private final AssetStore assets;
    private final Map<List<String>, VersionReport> known = new HashMap<>();

    DatasetJson(String namespace, AssetStore assets) {
        this.namespace = namespace;
        this.assets = assets;
    }

    void addInput(ArrayNode inputs, String asset, String version) {
        var _ = add(inputs, asset, version);
    }

    void addOutput(ArrayNode outputs, String asset, String version) {
        ObjectNode dataset = add(outputs, asset, version);
        String rows = report(asset, version).metadata().getOrDefault("rows", "");
        if (rows.matches("\\d{1,18}"))
            Facets.STATISTICS.addTo(dataset, "outputFacets").put("rowCount", Long.parseLong(rows));
    }

    private ObjectNode add(ArrayNode datasets, String asset, String version) {
        ObjectNode dataset = datasets.addObject().put("namespace", namespace).put("name", asset);
        if (version.isEmpty()) return dataset;
        Facets.VERSION.addTo(dataset).put("datasetVersion", version);
        VersionReport report = report(asset, version);
        Map<String, String> facts = report.metadata();
        Optional.ofNullable(facts.get("location")).ifPresent(location -> addLocation(dataset, location, facts));
        Optional.ofNullable(facts.get("columns"))
                .map(DatasetJson::parseColumns)
                .or(() -> report.preview().flatMap(StoredPreview::schema))
                .filter(columns -> !columns.isEmpty())
                .ifPresent(columns -> addSchema(dataset, columns));
        return dataset;
    }

    /** A symlink has the name that other tools give to the same place, so a server joins their lineage. */
    private static void addLocation(ObjectNode dataset, String location, Map<String, String> facts) {
        Matcher url = URL.matcher(location);
        boolean isUrl = url.matches();
        ObjectNode link = Facets.SYMLINKS.addTo(dataset).putArray("identifiers").addObject();
        link.put("namespace", isUrl ? url.group(1) : "file").put("name", isUrl ? url.group(3) : location);
        link.put("type", "LOCATION");
        ObjectNode storage = Facets.STORAGE.addTo(dataset).put("storageLayer", isUrl ? url.group(2) : "file");
        Optional.ofNullable(facts.get("format")).ifPresent(format -> storage.put("fileFormat", format));
    }

    /** The metadata {@code columns} has a line for each column, with a tab before its type. Another text has no columns. */
    private static List<Column> parseColumns(String text) {
        List<String[]> parts = text.lines().map(line -> line.split("\t", 2)).toList();
        if (parts.stream().anyMatch(column -> column.length < 2)) return List.of();
        return parts.stream().map(column -> new Column(column[0], column[1])).toList();
    }

    private static void addSchema(ObjectNode dataset, List<Column> columns) {
        ArrayNode fields = Facets.SCHEMA.addTo(dataset).putArray("fields");
        for (Column column : columns)
            fields.addObject().put("name", column.name()).put("type", column.type());
    }

    /** Empty if the version is no longer kept. */
    private VersionReport report(String asset, String version) {
        Predicate<StoredVersion> isWanted = made -> made.version().equals(version);
        return known.computeIfAbsent(
                List.of(asset, version),
                _ -> assets.current(asset)
                        .filter(isWanted)
                        .or(() ->
                                assets.versions(asset).stream().filter(isWanted).findFirst())
                        .map(StoredVersion::report)
                        .orElse(VersionReport.EMPTY));
    }
}
