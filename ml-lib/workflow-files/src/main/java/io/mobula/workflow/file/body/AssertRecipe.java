package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Operator;
import io.mobula.workflow.file.expression.Sources;
import java.util.List;

/** The step {@code assert}, which fails with a message unless its condition holds. */
public record AssertRecipe(Expression condition, Expression message) implements Recipe {
    public static final Expression DEFAULT_MESSAGE = new Expression.Literal("The assertion does not hold");

    @Override
    public List<Expression> expressions() {
        return List.of(condition, message);
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> {
            if (!condition.holds(sources))
                throw new IllegalStateException(
                        message.text(sources) + (message.equals(DEFAULT_MESSAGE) ? comparedValues(sources) : ""));
            return true;
        };
    }

    /** Empty unless the condition compares two values. A calculation is left out, because it may have no decimal value. */
    private String comparedValues(Sources sources) {
        if (!(condition instanceof Expression.Operation(Operator operator, List<Expression> sides))
                || !operator.isComparison()
                || sides.stream().anyMatch(Expression.Calculation.class::isInstance)) return "";
        return ": it compares " + Data.describe(sides.get(0).evaluate(sources)) + " with "
                + Data.describe(sides.get(1).evaluate(sources));
    }

    @Override
    public boolean isConstant() {
        return false;
    }
}
