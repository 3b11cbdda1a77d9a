package io.mobula.workflow.catalog;

import io.mobula.json.JsonRules;
import io.mobula.run.exec.AssetPlaces;
import io.mobula.workflow.ArtifactStore;
import io.mobula.workflow.AssetLocation;
import io.mobula.workflow.Catalog;
import io.mobula.workflow.folder.StoreKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The assets of one attempt with their locations, as its body sees them.
 *
 * @param catalog without its entries, so that a body reaches only the data that its step declares
 * @param keys gives access to the protected methods of a store
 */
public record StepLocations(
        Catalog catalog, Function<ArtifactStore, StoreKeys> keys, List<Part> inputs, List<Part> outputs) {
    private static final ScopedValue<StepLocations> CURRENT = ScopedValue.newInstance();
    /** Linux starts no program with a variable above 128 KiB. */
    private static final int MAX_VARIABLE_CHARS = 30_000;

    /** @param location empty if the catalog has no entry for the asset */
    public record Part(AssetPlaces.Use use, Optional<AssetLocation> location) {}

    public static Optional<StepLocations> find() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    public static StepLocations current() {
        return find().orElseThrow(
                        () -> new IllegalStateException(
                                "No step of a workflow with a catalog runs on this thread. Give the workflow one with Workflow.catalog, or with the key \"catalog\""));
    }

    @Nullable
    Object call(ScopedValue.CallableOp<@Nullable Object, Throwable> body) throws Throwable {
        return ScopedValue.where(CURRENT, this).call(body);
    }

    /** One part for each partition that the step reads, or one for the whole asset. */
    public List<Part> read(String asset) {
        return parts(inputs, asset, "read");
    }

    public Part produced(String asset) {
        return parts(outputs, asset, "produce").getFirst();
    }

    /** Whether the step also reads this output, and so may keep its files. */
    boolean updates(Part output) {
        return inputs.stream()
                .anyMatch(input -> input.use().address().equals(output.use().address()));
    }

    private static List<Part> parts(List<Part> all, String asset, String verb) {
        List<Part> parts =
                all.stream().filter(part -> part.use().asset().equals(asset)).toList();
        if (parts.isEmpty())
            throw new IllegalStateException(
                    "The step does not %s asset '%s'. Declare it with %1$ss(…)".formatted(verb, asset));
        return parts;
    }

    public List<AssetLocation> input(String asset) {
        return read(asset).stream().map(StepLocations::location).toList();
    }

    public AssetLocation output(String asset) {
        return location(produced(asset));
    }

    private static AssetLocation location(Part part) {
        return part.location()
                .orElseThrow(() -> new IllegalStateException(
                        "The catalog has no entry for asset '" + part.use().asset() + "'. Add one"));
    }

    /** For example {@code MOBULA_ASSET_SHOP_ORDERS} for {@code shop.orders}. */
    static String variable(String asset) {
        return "MOBULA_ASSET_" + asset.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    }

    /** Tells the program of a command where the assets of the step on this thread are. */
    public static void setVariables(Map<String, String> variables, Path folder) throws IOException {
        variables
                .keySet()
                .removeIf(name -> name.startsWith("MOBULA_ASSET")); // this process may itself be such a program
        if (CURRENT.isBound()) variables.putAll(CURRENT.get().variables(folder));
    }

    /**
     * One variable with the paths of each asset, unless two assets would share it, and {@code MOBULA_ASSETS} with a JSON
     * file that this method writes into the folder.
     */
    private Map<String, String> variables(Path folder) throws IOException {
        var variables = new HashMap<String, String>();
        var ambiguous = new HashSet<String>();
        Map<String, List<Part>> all = byAsset(inputs);
        all.putAll(byAsset(outputs));
        all.forEach((asset, parts) -> {
            String paths = parts.stream().map(part -> location(part).path()).collect(Collectors.joining("\n"));
            if (variables.put(variable(asset), paths) != null || paths.length() > MAX_VARIABLE_CHARS)
                ambiguous.add(variable(asset));
        });
        variables.keySet().removeAll(ambiguous);
        var json = new TreeMap<>(Map.of("inputs", described(inputs), "outputs", described(outputs)));
        Path file = Files.write(
                folder.resolve("assets.json"), JsonRules.writerForStorage().writeValueAsBytes(json));
        variables.put("MOBULA_ASSETS", file.toString());
        return variables;
    }

    private static Map<String, List<Part>> byAsset(List<Part> parts) {
        return parts.stream()
                .filter(part -> part.location().isPresent())
                .collect(Collectors.groupingBy(part -> part.use().asset(), TreeMap::new, Collectors.toList()));
    }

    private static Map<String, Object> described(List<Part> all) {
        var assets = new TreeMap<String, Object>();
        byAsset(all)
                .forEach((asset, parts) -> assets.put(
                        asset,
                        new TreeMap<>(Map.of(
                                "paths",
                                        parts.stream()
                                                .map(part -> location(part).path())
                                                .toList(),
                                "partitions",
                                        parts.stream()
                                                .flatMap(part -> part.use().partition().stream())
                                                .toList(),
                                "format", location(parts.getFirst()).format().word(),
                                "csv", location(parts.getFirst()).csv()))));
        return assets;
    }
}
