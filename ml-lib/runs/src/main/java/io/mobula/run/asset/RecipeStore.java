package io.mobula.run.asset;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.run.log.ProjectDigests;
import io.mobula.run.log.Streams;
import io.mobula.run.record.Field;
import io.mobula.run.record.RecordJournal;
import io.mobula.run.record.StoredRecord;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Stores the {@linkplain AssetRecipe recipes} of the registered workflows. */
public record RecipeStore(RecordJournal journal) {
    /** A recipe and its workflow. */
    public record Registered(String workflow, AssetRecipe recipe) {}

    /** The one record in the stream of a workflow's recipes. */
    @StoredRecord(44)
    public record Recipes(
            @Field(1) List<AssetRecipe> all, @Field(2) ProjectDigests project) {
        public static final Recipes NONE = new Recipes(List.of(), ProjectDigests.NONE);
    }

    /** Adds to the transaction of a registration the recipes of its workflow, and the partitions that they declare. */
    public static void set(Transaction change, String workflow, Recipes recipes) {
        String stream = Streams.RECIPES.of(workflow);
        change.delete(stream);
        for (AssetRecipe recipe : recipes.all) PartitionStore.declare(change, recipe.asset(), recipe.partitions());
        if (!recipes.all.isEmpty()) RecordJournal.append(change, stream, recipes);
    }

    public List<AssetRecipe> of(String workflow) {
        return whole(workflow).all;
    }

    Recipes whole(String workflow) {
        return journal.record(Streams.RECIPES.of(workflow), 0, Recipes.class).orElse(Recipes.NONE);
    }

    /** The recipe of each asset. If several steps produce one, the last step of the latest registration counts. */
    public Map<String, Registered> byAsset() {
        var all = new HashMap<String, Registered>();
        journal.listAll(Streams.RECIPES.of()).stream()
                .sorted(Comparator.comparingLong(Journal.Stream::version))
                .map(Streams::lastPart)
                .forEach(workflow -> of(workflow).forEach(one -> all.put(one.asset(), new Registered(workflow, one))));
        return all;
    }
}
