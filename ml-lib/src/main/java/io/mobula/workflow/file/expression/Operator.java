package io.mobula.workflow.file.expression;

import io.mobula.workflow.file.expression.Shape.Kind;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The operators of expressions. */
public enum Operator {
    OR("or"),
    AND("and"),
    NOT("not"),
    EQUAL("=="),
    UNEQUAL("!="),
    LESS("<"),
    AT_MOST("<="),
    MORE(">"),
    AT_LEAST(">="),
    FALLBACK("??");

    final String symbol;

    Operator(String symbol) {
        this.symbol = symbol;
    }

    /** Throws {@link IllegalArgumentException} if the operands cannot fit. */
    Checked check(List<Checked> operands) {
        Checked left = operands.getFirst();
        Checked right = operands.getLast();
        switch (this) {
            case OR, AND, NOT -> operands.forEach(operand -> operand.require(Kind.BOOLEAN));
            case EQUAL, UNEQUAL, LESS, AT_MOST, MORE, AT_LEAST -> {
                if (right.shape().kind() == Kind.NUMBER) left.require(Kind.NUMBER);
                else if (left.shape().kind() != Kind.TIME && right.shape().kind() != Kind.TIME)
                    right.require(left.shape().kind());
            }
            case FALLBACK -> {}
        }
        return new Checked(
                new Expression.Operation(
                        this, operands.stream().map(Checked::expression).toList()),
                this == FALLBACK ? left.shape().or(right.shape()) : Shape.BOOLEAN);
    }

    @Nullable
    Object apply(List<Expression> operands, Sources sources) {
        Expression left = operands.getFirst();
        Expression right = operands.getLast();
        return switch (this) {
            case OR -> left.holds(sources) || right.holds(sources);
            case AND -> left.holds(sources) && right.holds(sources);
            case NOT -> !left.holds(sources);
            case EQUAL -> areEqual(left.evaluate(sources), right.evaluate(sources));
            case UNEQUAL -> !areEqual(left.evaluate(sources), right.evaluate(sources));
            case LESS -> compare(left.evaluate(sources), right.evaluate(sources)) < 0;
            case AT_MOST -> compare(left.evaluate(sources), right.evaluate(sources)) <= 0;
            case MORE -> compare(left.evaluate(sources), right.evaluate(sources)) > 0;
            case AT_LEAST -> compare(left.evaluate(sources), right.evaluate(sources)) >= 0;
            case FALLBACK -> fallback(left, right, sources);
        };
    }

    private static @Nullable Object fallback(Expression first, Expression second, Sources sources) {
        try {
            Object value = first.evaluate(sources);
            if (value != null) return value;
        } catch (MissingValueException missing) {
            // The second value is for this case.
        }
        return second.evaluate(sources);
    }

    /** Whether the values are the same in JSON. Numbers are compared by their values, so 1 equals 1.0. */
    public static boolean areEqual(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) return left == null && right == null;
        if ((left instanceof Number && right instanceof Number) || left instanceof Instant || right instanceof Instant)
            return compare(left, right) == 0;
        return Objects.equals(Data.parse(Data.json(left), "a value"), Data.parse(Data.json(right), "a value"));
    }

    private static int compare(@Nullable Object left, @Nullable Object right) {
        if (left instanceof Instant || right instanceof Instant)
            return Data.time(left, ZoneOffset.UTC).compareTo(Data.time(right, ZoneOffset.UTC));
        if (left instanceof Number one && right instanceof Number other)
            return Data.decimal(one).compareTo(Data.decimal(other));
        if (Data.plain(left) instanceof String one && Data.plain(right) instanceof String other)
            return one.compareTo(other);
        throw new IllegalArgumentException(Data.describe(left) + " cannot be compared with " + Data.describe(right)
                + ". Compare two numbers, two texts or two times; number(…) converts a text");
    }
}
