package io.mobula.workflow.file.spi;

import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.StepValues;
import io.mobula.workflow.file.body.Recipe;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A kind of step with a {@link Recipe} of its own. Stored runs identify their steps by that record, so it takes the place
 * of {@link #check} and {@link #run}.
 */
public interface RecipeKind extends StepKind {
    /** The optional keys that stand beside the kind's own key, such as {@code env} beside {@code command}. */
    default List<StepSetting> besides() {
        return List.of();
    }

    /** Whether each step must produce an asset. Such a step cannot be the check of one. */
    default boolean mustProduce() {
        return false;
    }

    /**
     * Reads the values of a step, and notes or throws their mistakes. It also gets steps that do not fit the schema: a
     * mistake at a place that already has one is dropped.
     */
    TaskPlan plan(StepSource step);

    @Override
    default @Nullable Object run(StepValues values) {
        throw new UnsupportedOperationException(getClass().getName() + " runs only as the recipe of its plan");
    }
}
