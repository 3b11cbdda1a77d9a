package io.mobula.workflow.file;

import io.mobula.api.Retry;
import io.mobula.workflow.GraphTask;
import io.mobula.workflow.Out;
import io.mobula.workflow.Wiring;
import io.mobula.workflow.file.body.Captured;
import io.mobula.workflow.file.body.Derivation;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.body.RecipeTask;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.PartitionSources;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.graph.FileSteps;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The results that one group of steps can read while it is wired, by their names in expressions.
 *
 * @param awaited the values that each step of the group waits for
 */
record Outs(Wiring w, Optional<Outs> outer, Map<String, Out<?>> own, List<Out<?>> awaited) {
    /** Wires a step or a group of steps. */
    interface Part {
        Out<?> wire(Outs outs);
    }

    static Outs root(Wiring w, List<Out<?>> awaited) {
        return new Outs(w, Optional.empty(), new HashMap<>(), awaited);
    }

    Outs inner() {
        return new Outs(w, Optional.of(this), new HashMap<>(), List.of());
    }

    Outs inner(String name, Out<?> parameter) {
        Outs inner = inner();
        inner.own.put(name, parameter);
        return inner;
    }

    Out<?> get(String name) {
        Out<?> out = own.get(name);
        return out != null ? out : outer.orElseThrow().get(name);
    }

    /** All that these expressions read, for a body. */
    Captured capture(List<Expression> expressions) {
        List<String> results = Expression.reads(expressions).stream()
                .filter(name -> !PartitionSources.contains(name))
                .toList();
        return Captured.of(results, this::get);
    }

    RecipeTask body(Recipe recipe) {
        return new RecipeTask(recipe, capture(recipe.expressions()));
    }

    /** A task that only evaluates the expressions of a loop or a switch. */
    GraphTask decision(String name) {
        FileSteps.noteRole(name, FileSteps.Role.VALUE);
        return w.task(name).cpus(0).retry(Retry.none());
    }

    /** The value of an expression, without a step. */
    Out<?> value(Expression expression) {
        return expression instanceof Expression.Read(String name) ? get(name) : derive(expression, false);
    }

    Out<?> derive(Expression expression, boolean isList) {
        List<String> names = List.copyOf(Expression.reads(List.of(expression)));
        if (names.isEmpty()) return w.<@Nullable Object>value(expression.evaluate(Sources.NONE));
        List<Out<?>> sources = names.stream().<Out<?>>map(this::get).toList();
        return w.<Object>all(sources).map(new Derivation(expression, names, isList));
    }
}
