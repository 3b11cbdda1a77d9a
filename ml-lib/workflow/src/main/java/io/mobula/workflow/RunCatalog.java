package io.mobula.workflow;

import io.mobula.api.spi.RunStorage;
import io.mobula.run.asset.Located;
import io.mobula.run.asset.Place;
import io.mobula.run.asset.StoredVersion;
import io.mobula.run.asset.VersionReport;
import io.mobula.run.cache.SharedCache;
import io.mobula.run.exec.AssetPlaces;
import io.mobula.run.host.StepBody;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.HashInput;
import io.mobula.run.partition.StoredPartition;
import io.mobula.workflow.catalog.CacheFiles;
import io.mobula.workflow.catalog.LocatedBody;
import io.mobula.workflow.catalog.LocatedData;
import io.mobula.workflow.catalog.NamePattern;
import io.mobula.workflow.catalog.StepLocations;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lets the decider of a run use its {@link Catalog}. */
record RunCatalog(Catalog catalog, RunStorage storage) implements AssetPlaces {
    @Override
    public boolean needsPartition(String asset) {
        return NamePattern.best(asset, catalog.entries())
                .filter(NamePattern.Match::needsPartition)
                .isPresent();
    }

    @Override
    public Place place(String asset) {
        return catalog.place(asset);
    }

    /** The code of a workflow's steps, with the places of the assets that they produce and read. */
    static Map<CodeKey, String> assetCode(Catalog catalog, WorkflowProgram steps) {
        Map<CodeKey, String> code = steps.assetCode();
        var all = new LinkedHashMap<>(code);
        var inputs = new HashMap<String, Set<String>>();
        steps.recipes()
                .forEach(recipe -> inputs.put(recipe.asset(), recipe.inputs().keySet()));
        for (CodeKey key : code.keySet()) {
            if (key.isPlace()) continue;
            // An inner workflow with a catalog of its own has added its places already.
            Stream.concat(Stream.of(key.asset()), inputs.getOrDefault(key.asset(), Set.of()).stream())
                    .forEach(asset -> all.computeIfAbsent(
                            CodeKey.ofPlace(key.step(), asset),
                            _ -> catalog.place(asset).code()));
        }
        return all;
    }

    @Override
    public Optional<Found> look(String asset, Optional<String> partition) throws IOException {
        Optional<AssetLocation> location = catalog.find(asset, partition);
        if (location.isEmpty()) return Optional.empty();
        return Optional.of(new Found(
                location.get().path(),
                LocatedData.at(location.get(), storage).map(found -> found.addTo(VersionReport.EMPTY))));
    }

    @Override
    public Optional<Boolean> holds(StoredVersion made) {
        try {
            Optional<String> recorded = made.report().location().map(Located::contents);
            // A version from `assets record` stands for any files that are there.
            return look(made.asset(), made.partition().map(StoredPartition::key))
                    .map(found -> found.report()
                            .flatMap(VersionReport::location)
                            .filter(now -> recorded.map(now.contents()::equals)
                                    .orElse(made.producer().isEmpty()))
                            .isPresent());
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.of(false); // the step runs, and reports the problem itself
        }
    }

    @Override
    public void addTo(HashInput cacheKey, List<Use> uses) {
        cacheKey.text(catalog.placeOfOthers().address());
        for (StepLocations.Part part : parts(uses))
            cacheKey.optional(part.location(), (out, at) -> out.text(at.path()).text(LocatedData.reading(at)));
    }

    @Override
    public StepBody around(StepBody body, List<Use> inputs, List<Use> outputs) {
        return new LocatedBody(
                body,
                new StepLocations(catalog.withoutEntries(), new KeysOfStore.Access(), parts(inputs), parts(outputs)));
    }

    private List<StepLocations.Part> parts(List<Use> uses) {
        return uses.stream()
                .map(use -> new StepLocations.Part(use, catalog.find(use.asset(), use.partition())))
                .toList();
    }

    @Override
    public Optional<SharedCache> sharedCache() {
        return catalog.sharesCache() ? catalog.store().map(store -> new CacheFiles(store.keys())) : Optional.empty();
    }
}
