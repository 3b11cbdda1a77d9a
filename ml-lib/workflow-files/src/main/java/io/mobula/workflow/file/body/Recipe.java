package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.run.exec.Debugger;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.util.List;

/** Makes the body of a task from the values that its expressions read. */
public interface Recipe {
    List<Expression> expressions();

    /** Throws {@link IllegalArgumentException} if a value does not fit its use. */
    Task<?> body(Sources sources);

    /** See {@link io.mobula.run.exec.LoadedBody#onlyContinuesSavedWork}. */
    default boolean onlyContinuesSavedWork() {
        return false;
    }

    /** Whether the body can be made while the file is read. It is then the same object as in a Java workflow. */
    default boolean isConstant() {
        return Expression.reads(expressions()).isEmpty();
    }

    /** Whether the body is a command with an image. */
    default boolean hasImage() {
        return false;
    }

    default Debugger debugger() {
        return Debugger.NONE;
    }
}
