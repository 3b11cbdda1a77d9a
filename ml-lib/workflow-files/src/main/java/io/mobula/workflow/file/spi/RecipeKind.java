package io.mobula.workflow.file.spi;

import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.Recipe;
import java.util.List;

/**
 * A kind of step with a {@link Recipe} of its own. Stored runs identify their steps by that record, which does the
 * work. A {@link StepKind} does the work itself.
 */
public interface RecipeKind {
    /** The key that chooses this kind, and the form of its value. */
    StepSetting schema();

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
}
