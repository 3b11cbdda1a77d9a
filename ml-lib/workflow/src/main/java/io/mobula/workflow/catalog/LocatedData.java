package io.mobula.workflow.catalog;

import io.mobula.api.spi.RunStorage;
import io.mobula.json.JsonRules;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.FolderSnapshot;
import io.mobula.workflow.spi.Glob;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates between a location and its record in a version. */
public final class LocatedData {
    /** Stands for the contents of a source whose files are deleted. */
    private static final String GONE = "gone";

    private LocatedData() {}

    /** Hashes the files at a location. Empty if there are none. */
    public static Optional<Located> at(AssetLocation location, RunStorage storage) throws IOException {
        return ContentHash.of(location.path(), storage)
                .map(contents ->
                        new Located(location.path(), location.format().word(), optionsJson(location), contents));
    }

    /** The format and its options as hashes cover them. */
    public static String reading(AssetLocation location) {
        return Located.reading(location.format().word(), optionsJson(location));
    }

    private static String optionsJson(AssetLocation location) {
        return JsonRules.writerForStorage().writeValueAsString(location.csv());
    }

    public static AssetLocation location(Located recorded) {

        return new AssetLocation(
                recorded.path(),
                YamlParser.parse("a format", recorded.format().getBytes(StandardCharsets.UTF_8))
                        .constant(AssetLocation.Format.class),
                CatalogFile.options(
                        YamlParser.parse("CSV options", recorded.optionsJson().getBytes(StandardCharsets.UTF_8))));
    }

    /** Empty if the version is not a snapshot. */
    public static Optional<FolderSnapshot> snapshot(StoredVersion made) throws IOException {
        return FolderSnapshot.of(new AssetVersion(
                made.version(),
                Instant.EPOCH,
                Optional.empty(),
                Map.of(),
                made.report().metadata(),
                List.of()));
    }

    /** Records a version of each source whose files have changed since a step read them, and returns the versions before. */
    public static List<StoredVersion> observe(RunStorage storage, long nowMillis) throws IOException {
        var store = new AssetStore(RecordJournal.of(storage));
        var changed = new ArrayList<StoredVersion>();
        for (StoredVersion made : store.newest()) {
            Optional<Located> before =
                    made.report().location().filter(_ -> made.producer().isEmpty());
            if (before.isEmpty()) continue;
            String path = before.get().path();
            Optional<String> now =
                    ContentHash.of(path, storage).or(() -> Optional.of(GONE).filter(_ -> isReachable(path)));
            if (now.isEmpty() || now.get().equals(before.get().contents())) continue;
            store.addSource(
                    made.asset(),
                    made.partition(),
                    before.get().withContents(now.get()).addTo(VersionReport.EMPTY),
                    nowMillis);
            changed.add(made);
        }
        return changed;
    }

    /** Without its folder, a source is probably on another machine, and not deleted. */
    private static boolean isReachable(String path) {
        if (CatalogPaths.isUrl(path)) return true;
        return Files.isDirectory(
                CatalogPaths.hasWildcard(path)
                        ? Path.of(Glob.of(path).folder())
                        : Path.of(path).resolveSibling(""));
    }
}
