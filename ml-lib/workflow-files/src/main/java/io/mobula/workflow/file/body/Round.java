package io.mobula.workflow.file.body;

import io.mobula.api.Fn;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The object that a loop carries from one round to the next. Expressions read it as {@code loop}. Runs store its keys. */
public final class Round {
    public static final String NAME = "loop";

    public static final String DONE_KEY = "done";
    private static final String PREVIOUS_KEY = "previous";
    private static final String NUMBER_KEY = "round";

    public static final Shape SHAPE = Shape.object(Map.of(NUMBER_KEY, Shape.NUMBER, PREVIOUS_KEY, Shape.ANY));
    public static final Expression PREVIOUS = new Expression.Part(new Expression.Read(NAME), PREVIOUS_KEY);

    /** Ends a loop. */
    public record IsDone() implements Fn<Map<String, ?>, Boolean> {
        @Override
        public Boolean apply(Map<String, ?> round) {
            return Objects.equals(round.get(DONE_KEY), true);
        }
    }

    private Round() {}

    /** The object for the first round. */
    public static Expression first(Expression previous) {
        return object(false, previous, 1);
    }

    /** The object for the round after the present one. */
    static Object next(Sources sources, boolean isDone, @Nullable Object result) {
        return object(isDone, new Expression.Literal(result), number(sources) + 1)
                .evaluate(sources);
    }

    /** The number of the present round, from 1. */
    static long number(Sources sources) {
        return (Long)
                Objects.requireNonNull(new Expression.Part(new Expression.Read(NAME), NUMBER_KEY).evaluate(sources));
    }

    private static Expression.ObjectOf object(boolean isDone, Expression previous, long number) {
        return new Expression.ObjectOf(
                List.of(DONE_KEY, PREVIOUS_KEY, NUMBER_KEY),
                List.of(new Expression.Literal(isDone), previous, new Expression.Literal(number)));
    }
}
