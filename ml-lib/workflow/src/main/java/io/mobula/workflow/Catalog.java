package io.mobula.workflow;

import io.mobula.api.CheckReturnValue;
import io.mobula.run.asset.AssetTexts;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.log.HashInput;
import io.mobula.workflow.catalog.CatalogFile;
import io.mobula.workflow.catalog.CatalogPaths;
import io.mobula.workflow.catalog.LocatedData;
import io.mobula.workflow.catalog.NamePattern;
import io.mobula.workflow.catalog.StepLocations;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gives assets a location and a format, so that steps name their data and never a path.
 *
 * {@snippet :
 * Catalog catalog = Catalog.at("/data/shop")
 *         .with("orders", AssetLocation.of("orders.csv").csv("delimiter", ";"))
 *         .with("scans.{name}", AssetLocation.of("scans/{name}"));
 * var count = Workflow.define("count", Void.class, (w, _) ->
 *         w.task("lines").reads("orders").run(() -> Files.readAllLines(Catalog.input("orders").file()).size()));
 * workflows.start(count.catalog(catalog), null);
 * }
 *
 * <p>The version of an asset with a location is a hash of the files there. So a changed source makes its readers stale,
 * and their cached results are not used.
 *
 * <p>A catalog holds no credentials: runs record it. Thread safety: immutable.
 */
@CheckReturnValue
public final class Catalog {
    // Runs store these fields.
    private final String root;
    private final Map<String, AssetLocation> entries;
    private final @Nullable String store;
    private final boolean sharesCache;

    private Catalog(String root, Map<String, AssetLocation> entries, @Nullable String store, boolean sharesCache) {
        this.root = root;
        this.entries = entries;
        this.store = store;
        this.sharesCache = sharesCache;
    }

    /** An empty catalog whose relative paths begin at this folder or {@code s3://} address. */
    public static Catalog at(String root) {
        return new Catalog(CatalogPaths.root(root), Map.of(), null, false);
    }

    /**
     * Reads a catalog file.
     *
     * <p>Failure: {@code IllegalArgumentException} with the line and the column of each mistake.
     */
    public static Catalog load(Path file) {
        return CatalogFile.load(file, Optional.empty());
    }

    /** Reads a catalog file, with the changes of one of its environments. */
    public static Catalog load(Path file, String environment) {
        return CatalogFile.load(file, Optional.of(environment));
    }

    /** The same entries below another root, for another environment. */
    public Catalog root(String other) {
        return new Catalog(CatalogPaths.root(other), entries, store, sharesCache);
    }

    /**
     * Adds or replaces an entry.
     *
     * @param name the name of an asset, or a pattern such as {@code scans.{name}}. The path repeats the parts of the
     *     pattern, and may have {@code {partition}}. Write a brace of the path itself twice
     */
    public Catalog with(String name, AssetLocation location) {
        return with(Map.of(name, location));
    }

    /** Adds or replaces many entries. */
    public Catalog with(Map<String, AssetLocation> more) {
        more.forEach((name, location) -> {
            new NamePattern(name).checkPath(location.path());
            CatalogPaths.checkEnd(location.path());
        });
        var all = new TreeMap<>(entries);
        all.putAll(more);
        return new Catalog(root, all, store, sharesCache);
    }

    /** Sets the {@linkplain ArtifactStore#at address} of the store for tables without an entry. It may be relative to the root. */
    public Catalog store(String address) {
        return new Catalog(root, entries, CatalogPaths.checkStore(address), sharesCache);
    }

    /**
     * Keeps the results of cached steps in the store too, so that all programs and clusters with that store share their
     * hits. They decode those results, so all who can write to the store must be trusted. Call it after {@link #store(String)}.
     */
    public Catalog shareCache() {
        if (store == null)
            throw new IllegalArgumentException("The shared cache lies in the store. Set the store first");
        return new Catalog(root, entries, store, true);
    }

    /** Opens the store, if the catalog has one. */
    public Optional<ArtifactStore> store() {
        return storeAddress().map(ArtifactStore::at);
    }

    Optional<String> storeAddress() {
        return Optional.ofNullable(store).map(address -> CatalogPaths.resolve(root, address));
    }

    String environment() {
        return root
                + storeAddress().map(address -> " with the store " + address).orElse("");
    }

    Place place(String asset) {
        return NamePattern.best(asset, entries)
                .map(match -> new Place(
                        Place.Kind.ENTRY,
                        CatalogPaths.resolve(root, match.pathOfAll()),
                        StoredVersion.digest(new HashInput().text(LocatedData.reading(match.entry())))))
                .orElseGet(this::placeOfOthers);
    }

    /** The place of the assets without an entry. */
    Place placeOfOthers() {
        return new Place(
                store == null ? Place.Kind.ROOT : Place.Kind.STORE,
                storeAddress().orElse(root),
                "");
    }

    Catalog withoutEntries() {
        return new Catalog(root, Map.of(), store, sharesCache);
    }

    boolean sharesCache() {
        return sharesCache;
    }

    /** The entries as they were given, sorted by their names and patterns. */
    public Map<String, AssetLocation> entries() {
        return Collections.unmodifiableMap(entries);
    }

    /**
     * The location of an asset, with an absolute path. An exact name counts first, and then the pattern with the most
     * fixed characters.
     *
     * <p>Failure: {@code IllegalArgumentException} if two patterns fit equally well, or if the path needs a partition.
     */
    public Optional<AssetLocation> find(String asset) {
        return find(asset, Optional.empty());
    }

    /** The location of one partition of an asset. */
    public Optional<AssetLocation> find(String asset, String partition) {
        return find(asset, Optional.of(partition));
    }

    Optional<AssetLocation> find(String asset, Optional<String> partition) {
        return NamePattern.best(AssetTexts.checkAsset(asset), entries).map(match -> {
            AssetLocation entry = match.entry();
            return new AssetLocation(CatalogPaths.resolve(root, match.path(partition)), entry.format(), entry.csv());
        });
    }

    /**
     * The catalog of the step that runs on this thread, for its {@linkplain #store() store}. It has no entries: a step gets
     * only the locations that it declares. Throws {@link IllegalStateException} if there is none.
     */
    public static Catalog current() {
        return StepLocations.current().catalog();
    }

    /**
     * The location of an asset that the step on this thread reads.
     *
     * <p>Failure: {@code IllegalStateException} if the step does not read the asset, if the catalog has no entry for it, or
     * if the step reads several of its partitions.
     */
    public static AssetLocation input(String asset) {
        List<AssetLocation> all = inputs(asset);
        if (all.size() != 1)
            throw new IllegalStateException(
                    "The step reads " + all.size() + " partitions of asset '" + asset + "'. Use Catalog.inputs");
        return all.getFirst();
    }

    /** Like {@link #input}, with one location for each partition that the step reads. */
    public static List<AssetLocation> inputs(String asset) {
        return StepLocations.current().input(asset);
    }

    /** The location at which the step on this thread must write an asset that it produces. Its parent folder exists. */
    public static AssetLocation output(String asset) {
        return StepLocations.current().output(asset);
    }

    /** Stands for the catalog in a {@link Fingerprint}. */
    List<Object> facts() {
        return List.of(root, entries, storeAddress(), sharesCache);
    }

    @Override
    public String toString() {
        return "catalog at " + root;
    }
}
