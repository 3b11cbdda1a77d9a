package io.mobula.workflow.catalog;

import io.mobula.files.Location;
import io.mobula.run.RunClient;
import io.mobula.run.asset.AssetReader;
import io.mobula.run.asset.AssetStore;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.StoredVersion.Flaw;
import io.mobula.run.log.StepReads;
import io.mobula.run.reads.ReadCheck;
import io.mobula.workflow.spi.Glob;
import io.mobula.workflow.spi.StorageModule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Compares the newest versions of assets with the files at their locations, and with those that their steps have read. A changed source gets a new version, and an
 * output that is changed or gone gets a flaw. If this process cannot read S3, a {@link BorrowedModule} does.
 */
public final class FileLook {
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

    private final RunClient client;
    private final long nowMillis;
    private final Reach reach;
    private final BorrowedModule borrowed;
    private final ReadCheck reads;

    private boolean isAnswered;
    private boolean usesTasks;

    private FileLook(RunClient client, Reach reach) {
        this.client = client;
        this.nowMillis = client.now();
        this.reach = reach;
        this.reads = new ReadCheck(client.storage());
        this.borrowed = new BorrowedModule(client);
    }

    /** Answers a question with a reader that believes the files. Later, the reader may start a job for each new look. */
    public static <T> T ask(RunClient client, Reach reach, Function<AssetReader, T> question) {
        var look = new FileLook(client, reach);
        try (look.borrowed) {
            return question.apply(new AssetReader(client.journal(), look.nowMillis, look::at));
        } finally {
            look.isAnswered = true;
        }
    }

    /** Records the findings for all assets, and returns the versions whose files have changed. */
    public static List<StoredVersion> record(RunClient client) throws IOException {
        var look = new FileLook(client, Reach.ALL);
        var store = new AssetStore(client.journal());
        var changed = new ArrayList<StoredVersion>();
        try (look.borrowed) {
            for (StoredVersion made : store.newest()) {
                StoredVersion found = look.at(made)
                        .orElseThrow(
                                () -> new IllegalArgumentException(
                                        "Asset " + made.asset()
                                                + " needs the S3 module. Start with `mobula --with s3`, or add the dependency io.mobula:mobula-s3"));
                if (found.equals(made)) continue;
                store.correct(made, found);
                changed.add(made);
            }
        }
        return changed;
    }

    private Optional<StoredVersion> at(StoredVersion made) throws IOException {
        return atLocation(made).map(this::atReads);
    }

    private StoredVersion atReads(StoredVersion made) {
        return made.producer()
                .filter(step -> !step.reads().orElse(StepReads.NONE).reads().isEmpty())
                .map(step -> made.withProducer(step.lookedAt(reads)))
                .orElse(made);
    }

    private Optional<StoredVersion> atLocation(StoredVersion made) throws IOException {
        Located before = made.report().location().orElse(null);
        if (before == null || made.isForced()) return Optional.of(made);
        String path = before.path();
        boolean isUrl = CatalogPaths.isUrl(path);
        boolean isOutput = made.producer().isPresent();
        if (!reaches(isOutput ? Reach.OUTPUTS : isUrl ? Reach.SOURCES : Reach.LOCAL_SOURCES)) return Optional.of(made);
        try {
            boolean needsTask =
                    isUrl && (usesTasks || StorageModule.find(Location.of(path)).isEmpty());
            if (needsTask && !borrowed.open(made.asset(), path)) return Optional.empty();
            Optional<String> now = needsTask ? borrowed.hash(path) : hash(made.asset(), path);
            return Optional.of(isOutput ? atOutput(made, before, now) : atSource(made, before, now));
        } finally {
            if (isAnswered) borrowed.close();
        }
    }

    /** A program with the module may lack the region or the credentials that the nodes have. */
    private Optional<String> hash(String asset, String path) throws IOException {
        try {
            return ContentHash.of(path, client.storage());
        } catch (IOException | IllegalArgumentException failure) {
            if (!CatalogPaths.isUrl(path) || !borrowed.open(asset, path)) throw failure;
            usesTasks = true;
            return borrowed.hash(path);
        }
    }

    private StoredVersion atSource(StoredVersion made, Located before, Optional<String> hash) {
        boolean seesDeletion = reaches(made.partition().isEmpty() ? Reach.OUTPUTS : Reach.ALL);
        return hash.or(() -> Optional.of(GONE).filter(_ -> seesDeletion && hasFolder(before.path())))
                .filter(now -> !now.equals(before.contents()))
                .map(now -> made.withFiles(before.withContents(now), nowMillis))
                .orElse(made);
    }

    private StoredVersion atOutput(StoredVersion made, Located before, Optional<String> now) {
        if (now.isEmpty()) return isOfThisMachine(before.path()) ? made.withFlaw(Optional.of(Flaw.FILES_GONE)) : made;
        return made.withFlaw(now.filter(hash -> !hash.equals(before.contents())).map(_ -> Flaw.FILES_CHANGED));
    }

    private boolean reaches(Reach needed) {
        return reach.compareTo(needed) >= 0;
    }

    /** A whole folder of outputs may be deleted. But a path of which only {@code /mnt} or {@code /home} exists is another machine's. */
    private boolean isOfThisMachine(String path) {
        if (client.storage().isEmbedded() || hasFolder(path)) return true;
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
