package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.python.PythonProject;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.spi.TableStep;
import java.util.List;
import java.util.Map;

/**
 * Makes the body of a step {@code table} whose {@code map} is a Python class.
 *
 * @param arguments the keyword arguments of its constructor
 */
public record PythonTableRecipe(
        TableStep step,
        TableStep.PythonPool pool,
        PythonProject project,
        String target,
        Map<String, Expression> arguments)
        implements Recipe {
    @Override
    public List<Expression> expressions() {
        return List.copyOf(arguments.values());
    }

    @Override
    public Task<?> body(Sources sources) {
        var model = project.batches(target, PythonArguments.evaluate(arguments, sources));
        return () -> TableRecipe.provider().run(step, pool, model);
    }

    /** As a recipe, its operators count as the code of the asset. */
    @Override
    public boolean isConstant() {
        return false;
    }
}
