package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.StepContext;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.library.NamedRun;
import java.util.List;

/**
 * A step {@code sweep} that is the only step of its file, and so saves its trials in the file's run. This record counts
 * in no hash, so a further step in the file does not change this one.
 */
public record OnlyStepRecipe(String step, Recipe recipe) implements Recipe {
    @Override
    public List<Expression> expressions() {
        return recipe.expressions();
    }

    @Override
    public boolean isConstant() {
        return false;
    }

    @Override
    public boolean onlyContinuesSavedWork() {
        return true;
    }

    /** If another file calls this one, the step has a longer path, and is not all that the run does. */
    @Override
    public Task<?> body(Sources sources) {
        Task<?> sweep = recipe.body(sources);
        return () -> StepContext.current().path().equals(step) ? NamedRun.asWholeRun(sweep::call) : sweep.call();
    }
}
