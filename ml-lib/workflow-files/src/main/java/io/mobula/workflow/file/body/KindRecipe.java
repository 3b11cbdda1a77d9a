package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.run.exec.Debugger;
import io.mobula.workflow.file.StepKind;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.util.List;

/**
 * Runs a step of a {@link StepKind}.
 *
 * @param codeHash brings a change of the kind's code into cache keys and versions
 */
public record KindRecipe(Class<? extends StepKind> type, long codeHash, Expression.ObjectOf settings)
        implements Recipe {
    @Override
    public List<Expression> expressions() {
        return List.of(settings);
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> {
            StepKind kind = type.getConstructor().newInstance();
            var values = new KindValues(settings, sources);
            kind.check(values);
            return kind.run(values);
        };
    }

    @Override
    public boolean isConstant() {
        return false;
    }

    @Override
    public Debugger debugger() {
        return Debugger.JAVA;
    }
}
