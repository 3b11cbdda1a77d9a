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

/**
 * Finds the assets of a workflow that a new registration would make stale.
 *
 * @param scheduledInputs the inputs of the workflow's schedules afterwards, if they change
 */
public record NewlyStale(
        String workflow, List<AssetRecipe> recipes, Map<CodeKey, String> code, Optional<List<String>> scheduledInputs) {
    /** One line for each asset, with its new reasons in the words of its status. */
    public List<String> lines(RecordJournal journal, long nowMillis) {
        var before = new AssetReader(journal, nowMillis);
        var after = new AssetReader(journal, nowMillis);
        after.assumeCode(workflow, code);
        after.wanted().assumeRecipes(workflow, recipes);
        scheduledInputs
                .map(inputs -> inputs.isEmpty() ? List.of(ScheduledInputs.NONE) : inputs)
                .ifPresent(inputs -> after.wanted().assumeInput(workflow, new MadeWith.Wanted(inputs, false)));
        List<String> addresses = recipes.stream()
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
}
