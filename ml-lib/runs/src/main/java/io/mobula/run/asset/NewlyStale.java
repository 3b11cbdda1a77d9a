package io.mobula.run.asset;

import io.mobula.run.log.CodeKey;
import io.mobula.run.record.RecordJournal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the assets of a workflow that a new registration would make stale.
 *
 * @param scheduledInputs the inputs of the workflow's schedules afterwards, if they change
 */
public record NewlyStale(
        String workflow,
        RecipeStore.Recipes recipes,
        Map<CodeKey, String> code,
        Optional<List<String>> scheduledInputs) {
    /** Lets the reader judge the assets as if the registration were stored. */
    public void assumeIn(AssetReader reader) {
        reader.assumeCode(workflow, code);
        reader.wanted().assumeRecipes(workflow, recipes);
        scheduledInputs
                .map(inputs -> inputs.isEmpty() ? List.of(ScheduledInputs.NONE) : inputs)
                .ifPresent(inputs -> reader.wanted().assumeInput(workflow, new MadeWith.Wanted(inputs, false)));
    }

    /** One line for each asset, with its new reasons in the words of its status. */
    public List<String> lines(RecordJournal journal, long nowMillis) {
        var before = new AssetReader(journal, nowMillis);
        var after = new AssetReader(journal, nowMillis);
        assumeIn(after);
        List<String> addresses = recipes.all().stream()
                .flatMap(recipe -> before.addresses(recipe.asset()).stream())
                .toList();
        Map<String, List<Staleness.Reason>> known = Staleness.of(addresses, before);
        var added = new TreeMap<String, Set<Staleness.Reason>>();
        Staleness.of(addresses, after)
                .forEach((address, reasons) -> reasons.stream()
                        .filter(reason ->
                                !known.getOrDefault(address, List.of()).contains(reason))
                        .forEach(
                                reason -> added.computeIfAbsent(AssetAddress.asset(address), _ -> new LinkedHashSet<>())
                                        .add(reason)));
        var lines = new ArrayList<String>();
        added.forEach((asset, reasons) -> lines.add("! asset " + asset + " becomes stale: "
                + String.join("; ", Staleness.describe(reasons, Optional.empty()))));
        return lines;
    }

    /**
     * A line about the assets and inputs that were used at one address, and would get another one.
     *
     * @param places gives the place of an asset after the registration
     */
    public Optional<String> move(RecordJournal journal, long nowMillis, Function<String, Place> places) {
        var reader = new AssetReader(journal, nowMillis);
        var moves = new TreeMap<String, String>();
        for (AssetRecipe recipe : recipes.all())
            for (String address : reader.addresses(recipe.asset()))
                reader.current(address)
                        .ifPresent(made -> made.producer()
                                .filter(step -> step.workflow().equals(workflow))
                                .ifPresent(step -> made.report().places().forEach((asset, old) -> {
                                    CodeKey key = CodeKey.ofPlace(step.step(), asset);
                                    Place next = places.apply(asset);
                                    // An inner workflow may have a catalog of its own, and an earlier plan has shown an
                                    // earlier move.
                                    if (!next.address().equals(old.address())
                                            && next.code().equals(code.get(key))
                                            && !reader.registeredCode(workflow, key)
                                                    .equals(Optional.of(next.code())))
                                        moves.put(asset, old.address() + " to " + next.address());
                                })));
        return Optional.ofNullable(moves.firstEntry())
                .map(first ->
                        "! the catalog moves asset %s from %s%s, but not the data. An absolute root keeps the places in every checkout"
                                .formatted(
                                        first.getKey(),
                                        first.getValue(),
                                        moves.size() > 1 ? ", and " + (moves.size() - 1) + " more" : ""));
    }
}
