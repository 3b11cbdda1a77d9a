package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.util.List;

/** A step {@code sweep} or {@code train} with the key {@code if-changed}. Runs store this record, so its name and components stay. */
public record IfChangedRecipe(Resumable recipe, IfChanged choice) implements Recipe {
    /** A recipe whose body continues saved work. */
    public interface Resumable extends Recipe {
        Task<?> body(Sources sources, IfChanged choice);

        @Override
        default Task<?> body(Sources sources) {
            return body(sources, IfChanged.STOP);
        }

        @Override
        default boolean onlyContinuesSavedWork() {
            return true;
        }
    }

    @Override
    public boolean onlyContinuesSavedWork() {
        return true;
    }

    @Override
    public List<Expression> expressions() {
        return recipe.expressions();
    }

    @Override
    public boolean isConstant() {
        return false;
    }

    @Override
    public Task<?> body(Sources sources) {
        return recipe.body(sources, choice);
    }
}
