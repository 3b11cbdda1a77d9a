package io.mobula.run.asset;

import io.mobula.run.partition.InputMapping;
import io.mobula.run.partition.PartitionSet;
import io.mobula.run.record.Field;
import java.util.Map;
import java.util.Optional;

/**
 * The step and the inputs from which a graph makes an asset, as declared before it runs.
 *
 * @param step the step that produces the asset, or the map, loop or branch around it. Its assets are made together
 * @param inputs all assets that it may be made from
 */
public record AssetRecipe(
        @Field(1) String asset,
        @Field(2) String step,
        @Field(3) Optional<PartitionSet> partitions,
        @Field(4) Map<String, InputMapping> inputs) {}
