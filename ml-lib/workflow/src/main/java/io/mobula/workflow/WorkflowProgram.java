package io.mobula.workflow;

import io.mobula.run.asset.AssetRecipe;
import io.mobula.run.asset.ProducerFacts;
import io.mobula.run.asset.RecipeStore;
import io.mobula.run.asset.StoredSlice;
import io.mobula.run.exec.LeftOutSteps;
import io.mobula.run.exec.RunProgram;
import io.mobula.run.exec.Scope;
import io.mobula.run.log.CodeKey;
import io.mobula.run.log.FileStep;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import io.mobula.workflow.graph.Approvals;
import io.mobula.workflow.graph.SlicePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A workflow in the form that the engine executes. */
sealed interface WorkflowProgram extends RunProgram permits CodeProgram, GraphProgram, RunOptions.Program {
    Graph graph();

    Fingerprint fingerprint();

    /** The signals for which the workflow may wait, as far as they are known before it runs. */
    List<Signal<?>> signals();

    /** Present if the workflow is a graph that contains an approval. */
    default Optional<Approvals.Result> approval() {
        return Optional.empty();
    }

    /** Runs as an inner workflow. Calls {@code onRefusal} if it succeeds, although an approval in it was not given. */
    default Value run(Scope scope, Value input, Runnable onRefusal) {
        return run(scope, input);
    }

    /** The steps that come from files, by their paths without numbers. */
    default Map<String, FileStep> fileSteps() {
        return Map.of();
    }

    /** The version of the code of each step that produces an asset. Empty for plain code. */
    default Map<CodeKey, String> assetCode() {
        return Map.of();
    }

    /** Throws {@link IllegalArgumentException} if the slice does not fit the workflow. */
    default SlicePlan plan(StoredSlice slice) {
        throw new IllegalArgumentException(
                "Only a graph can run in slices, because the steps of plain code are not known before it runs");
    }

    /** Chooses the steps that the run leaves out, unless it has done so or this is an inner workflow. */
    default void applySlice(Scope scope) {
        if (!scope.path().isEmpty() || LeftOutSteps.of(scope).isChosen()) return;
        StoredSlice slice = StoredSlice.of(scope.cause());
        try {
            if (!slice.isWhole()) plan(slice).apply(scope);
        } catch (IllegalArgumentException misfit) {
            throw LeftOutSteps.refusal(String.valueOf(misfit.getMessage()));
        }
    }

    /** The assets that an inner workflow passes on, by the entries of their steps. Empty for plain code. */
    default Map<String, List<AssetRecipe>> lastOutputs() {
        return Map.of();
    }

    /** The recipe of each asset. Empty for plain code. */
    default List<AssetRecipe> recipes() {
        return List.of();
    }

    /** The facts of the steps that produce each asset. Empty for plain code. */
    default Map<String, List<ProducerFacts>> producers(Values values) {
        return Map.of();
    }

    /** The files of the projects that its steps call. Empty for plain code. */
    default ProjectDigests projectDigests() {
        return ProjectDigests.NONE;
    }

    /** The recipes as a registration stores them. */
    default RecipeStore.Recipes recipesWithFacts(Values values) {
        Map<String, List<ProducerFacts>> producers = producers(values);
        List<AssetRecipe> all = recipes().stream()
                .map(recipe -> recipe.withProducers(producers.getOrDefault(recipe.asset(), List.of())))
                .toList();
        return all.isEmpty() ? RecipeStore.Recipes.NONE : new RecipeStore.Recipes(all, projectDigests());
    }
}
