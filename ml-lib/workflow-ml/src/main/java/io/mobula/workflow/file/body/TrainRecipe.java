package io.mobula.workflow.file.body;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.api.Task;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.python.PythonProject;
import io.mobula.python.train.PythonLoop;
import io.mobula.train.Metrics;
import io.mobula.train.Result;
import io.mobula.train.Trainer;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes the body of a step {@code train}. Its training run is saved, so each attempt of the step continues it. */
public record TrainRecipe(String name, PythonProject project, Loop loop, Group group, Limits limits)
        implements IfChangedRecipe.Resumable {
    /** The code of a rank. */
    public sealed interface Loop {}

    public record Function(String target, Map<String, Expression> arguments) implements Loop {}

    public record Script(String path, List<Expression> arguments) implements Loop {}

    /** @param max present if the group is elastic; {@code workers} is then its minimum */
    public record Group(Expression workers, Optional<Expression> max, Resources each, Strategy strategy) {}

    /** An empty time is the trainer's default. */
    public record Limits(Retry restarts, Optional<Duration> hang, Optional<Duration> start) {}

    @Override
    public List<Expression> expressions() {
        Stream<Expression> arguments = switch (loop) {
            case Function function -> function.arguments.values().stream();
            case Script script -> script.arguments.stream();
        };
        return Stream.concat(arguments, Stream.concat(Stream.of(group.workers), group.max.stream()))
                .toList();
    }

    /** A trainer cannot be stored, so it is made on the host. */
    @Override
    public boolean isConstant() {
        return false;
    }

    @Override
    public Task<?> body(Sources sources, IfChanged choice) {
        return () -> fit(Mobula.current(), sources, choice);
    }

    public Map<String, @Nullable Object> fit(Mobula mobula, Sources sources, IfChanged choice) {
        PythonLoop ranks = switch (loop) {
            case Function(String target, Map<String, Expression> arguments) ->
                PythonLoop.function(project.source(), target, PythonArguments.evaluate(arguments, sources));
            case Script(String path, List<Expression> arguments) ->
                PythonLoop.script(
                        project.source(),
                        path,
                        arguments.stream().map(word -> word.text(sources)).toList());
        };
        Trainer trainer = trainer(sources).ifChanged(choice);
        return fields(trainer.fit(mobula, name, ranks.withCheckpoint()));
    }

    private Trainer trainer(Sources sources) {
        int workers = count(group.workers, sources);
        Trainer trainer = group.max
                .map(max -> Trainer.workers(workers, count(max, sources)))
                .orElseGet(() -> Trainer.workers(workers))
                .resources(group.each)
                .strategy(group.strategy)
                .retry(limits.restarts)
                .resume();
        trainer = limits.hang.map(trainer::timeout).orElse(trainer);
        return limits.start.map(trainer::startTimeout).orElse(trainer);
    }

    private static int count(Expression workers, Sources sources) {
        Object value = Data.plain(workers.evaluate(sources));
        if (value instanceof Number number && number.doubleValue() == number.intValue()) return number.intValue();
        throw new IllegalArgumentException("\"workers\" must be a whole number, but is " + Data.describe(value));
    }

    private static Map<String, @Nullable Object> fields(Result<PythonLoop.Outcome> result) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put(
                "metrics",
                result.reports().isEmpty()
                        ? Map.of()
                        : new LinkedHashMap<>(
                                result.reports().getLast().first(Metrics.class).values()));
        fields.put("checkpoint", result.value().checkpoint().orElse(null));
        fields.put("value", result.value().value());
        fields.put("steps", result.reports().size());
        fields.put("restarts", result.restarts());
        return fields;
    }
}
