package io.mobula.workflow.catalog;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.StoredVersion.Flaw;
import io.mobula.run.record.RecordJournal;
import io.mobula.workflow.spi.Glob;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the newest versions of assets with the files at their locations. A changed source gets a new version, and an
 * output that is changed or gone gets a flaw.
 */
public record FileLook(RunStorage storage, long nowMillis, Reach reach) {
    /** Stands for the contents of a source whose files are deleted. */
    private static final String GONE = "gone";

    /** The changes that a look sees. Each includes those before it. */
    public enum Reach {
        /** New contents of the sources that are not in S3. */
        LOCAL_SOURCES,
        /** New contents of all sources. */
        SOURCES,
        /** Outputs too, and deleted sources without partitions. Old partitions of a source are often archived on purpose. */
        OUTPUTS,
        /** Deleted partitions of sources too. */
        ALL
    }

    /** A reader that believes the files. */
    public AssetReader reader() {
        return new AssetReader(RecordJournal.of(storage), nowMillis, this::at);
    }

    /** Records the findings for all assets, and returns the versions whose files have changed. */
    public List<StoredVersion> record() throws IOException {
        var store = new AssetStore(RecordJournal.of(storage));
        var changed = new ArrayList<StoredVersion>();
        for (StoredVersion made : store.newest()) {
            StoredVersion found = at(made);
            if (found.equals(made)) continue;
            store.correct(made, found);
            changed.add(made);
        }
        return changed;
    }

    private StoredVersion at(StoredVersion made) throws IOException {
        Located before = made.report().location().orElse(null);
        if (before == null || made.isForced()) return made;
        if (made.producer().isPresent()) return reaches(Reach.OUTPUTS) ? atOutput(made, before) : made;
        if (CatalogPaths.isUrl(before.path()) && !reaches(Reach.SOURCES)) return made;
        boolean seesDeletion = reaches(made.partition().isEmpty() ? Reach.OUTPUTS : Reach.ALL);
        return ContentHash.of(before.path(), storage)
                .or(() -> Optional.of(GONE).filter(_ -> seesDeletion && hasFolder(before.path())))
                .filter(now -> !now.equals(before.contents()))
                .map(now -> made.withFiles(before.withContents(now), nowMillis))
                .orElse(made);
    }

    private StoredVersion atOutput(StoredVersion made, Located before) throws IOException {
        Optional<String> now = ContentHash.of(before.path(), storage);
        if (now.isEmpty()) return isOfThisMachine(before.path()) ? made.withFlaw(Optional.of(Flaw.FILES_GONE)) : made;
        return made.withFlaw(now.filter(hash -> !hash.equals(before.contents())).map(_ -> Flaw.FILES_CHANGED));
    }

    private boolean reaches(Reach needed) {
        return reach.compareTo(needed) >= 0;
    }

    /** A whole folder of outputs may be deleted. But a path of which only {@code /mnt} or {@code /home} exists is another machine's. */
    private boolean isOfThisMachine(String path) {
        if (storage.isEmbedded() || hasFolder(path)) return true;
        Path file = Path.of(path);
        return file.getNameCount() > 2 && Files.isDirectory(file.resolve("/").resolve(file.subpath(0, 2)));
    }

    /** Without its folder, a source is probably on another machine, and not deleted. */
    private static boolean hasFolder(String path) {
        if (CatalogPaths.isUrl(path)) return true;
        return Files.isDirectory(
                CatalogPaths.hasWildcard(path)
                        ? Path.of(Glob.of(path).folder())
                        : Path.of(path).resolveSibling(""));
    }
}
