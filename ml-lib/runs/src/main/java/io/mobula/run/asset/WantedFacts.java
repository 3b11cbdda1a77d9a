package io.mobula.run.asset;

import io.mobula.run.log.StepPaths;
import io.mobula.run.record.RecordJournal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Tells how each asset would be made now: by which registered steps, and with which input. It reads each record once.
 *
 * <p>Thread safety: one thread.
 */
public final class WantedFacts {
    private static final Optional<ScheduledInputs> SCHEDULES = ServiceLoader.load(
                    ScheduledInputs.class, ScheduledInputs.class.getClassLoader())
            .findFirst();

    private final RecordJournal journal;
    private final Map<String, Map<String, AssetRecipe>> byWorkflow = new HashMap<>();
    private final Map<String, MadeWith.Wanted> assumedInputs = new HashMap<>();
    private @Nullable Map<String, RecipeStore.Registered> byAsset;
    private @Nullable Map<String, List<String>> scheduled;

    public WantedFacts(RecordJournal journal) {
        this.journal = journal;
    }

    /** Takes these for the recipes of the workflow, whatever the journal says. */
    public void assumeRecipes(String workflow, List<AssetRecipe> recipes) {
        byWorkflow.put(workflow, byName(recipes));
        recipes().values().removeIf(known -> known.workflow().equals(workflow));
        recipes.forEach(recipe -> recipes().put(recipe.asset(), new RecipeStore.Registered(workflow, recipe)));
    }

    public void assumeInput(String workflow, MadeWith.Wanted input) {
        assumedInputs.put(workflow, input);
    }

    /** The input that a refresh has asked for, or else that of the workflow's schedules, or else none. */
    public MadeWith.Wanted input(String workflow) {
        if (assumedInputs.containsKey(workflow)) return assumedInputs.get(workflow);
        if (scheduled == null)
            scheduled = SCHEDULES.map(all -> all.byWorkflow(journal)).orElse(Map.of());
        return new MadeWith.Wanted(scheduled.getOrDefault(workflow, List.of(ScheduledInputs.NONE)), false);
    }

    /** The recipe with which a refresh makes the asset. */
    Optional<RecipeStore.Registered> recipe(String asset) {
        return Optional.ofNullable(recipes().get(asset));
    }

    /** The recipe of each asset, with the assumed ones. */
    public Map<String, RecipeStore.Registered> recipes() {
        if (byAsset == null) byAsset = new RecipeStore(journal).byAsset();
        return byAsset;
    }

    /** Empty also if the version or the registration has no fingerprint, because an earlier release has stored it. */
    List<String> differences(String asset, Producer producer) {
        if (producer.madeWith().isEmpty()) return List.of();
        RecipeStore.Registered registered =
                ofWorkflow(producer.workflow(), asset).or(() -> recipe(asset)).orElse(null);
        if (registered == null) return List.of();
        List<ProducerFacts> all = registered.recipe().producers();
        List<ProducerFacts> same = all.stream()
                .filter(facts -> facts.step().equals(StepPaths.label(producer.step())))
                .toList();
        return (same.isEmpty() ? all : same)
                .stream()
                        .map(facts -> producer.madeWith().get().differencesTo(facts, inputOf(registered, facts)))
                        .min(Comparator.comparingInt(List::size))
                        .orElse(List.of());
    }

    private MadeWith.Wanted inputOf(RecipeStore.Registered registered, ProducerFacts facts) {
        return facts.inputs().isEmpty() ? new MadeWith.Wanted(List.of(), false) : input(registered.workflow());
    }

    private Optional<RecipeStore.Registered> ofWorkflow(String workflow, String asset) {
        return Optional.ofNullable(byWorkflow
                        .computeIfAbsent(workflow, _ -> byName(new RecipeStore(journal).of(workflow)))
                        .get(asset))
                .map(recipe -> new RecipeStore.Registered(workflow, recipe));
    }

    private static Map<String, AssetRecipe> byName(List<AssetRecipe> recipes) {
        return recipes.stream().collect(Collectors.toMap(AssetRecipe::asset, recipe -> recipe, (_, last) -> last));
    }
}
