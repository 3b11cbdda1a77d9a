package io.mobula.run.asset;

import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.record.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The step and the inputs from which a graph makes an asset, as declared before it runs.
 *
 * @param step the step that produces the asset, or the map, loop or branch around it. Its assets are made together
 * @param inputs all assets that it may be made from
 * @param producers one for each step that produces it; empty if they are not known
 */
public record AssetRecipe(
        @Field(1) String asset,
        @Field(2) String step,
        @Field(3) Optional<PartitionSet> partitions,
        @Field(4) Map<String, InputMapping> inputs,
        @Field(5) List<ProducerFacts> producers) {
    public AssetRecipe(String asset, String step, Optional<PartitionSet> partitions, Map<String, InputMapping> inputs) {
        this(asset, step, partitions, inputs, List.of());
    }

    public AssetRecipe withProducers(List<ProducerFacts> facts) {
        return new AssetRecipe(asset, step, partitions, inputs, facts);
    }
}
