package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.TEXT;

import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.PythonRecipe;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.kind.Variables;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import java.util.List;

/** The step {@code python}, which calls a function. */
public final class PythonStep implements RecipeKind {

    @Override
    public StepSetting schema() {
        return StepSetting.of("python", TEXT, "A function of the Python project, as module:name.")
                .literal()
                .example("model:fit");
    }

    @Override
    public List<StepSetting> besides() {
        return List.of(Keywords.setting("The arguments of a function."), Variables.ENV, Variables.SECRETS);
    }

    @Override
    public TaskPlan plan(StepSource step) {
        return new TaskPlan(
                recipe(step, new PythonRecipe.OfFunction(FileProject.of(step).target(step.main()))), Shape.ANY);
    }

    static PythonRecipe recipe(StepSource step, PythonRecipe.Code code) {
        return new PythonRecipe(
                FileProject.of(step).get(step.main()),
                code,
                Keywords.read(step.node(), step.values()),
                Variables.environment(step),
                Variables.secrets(step.node(), step.values()));
    }
}
