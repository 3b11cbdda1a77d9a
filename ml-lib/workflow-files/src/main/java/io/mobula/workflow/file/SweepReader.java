package io.mobula.workflow.file;

import io.mobula.api.Retry;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.tune.Domain;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.workflow.Policies;
import io.mobula.workflow.file.body.SweepRecipe;
import io.mobula.workflow.file.body.SweepSettings;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.YamlNode;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a step {@code sweep}. */
record SweepReader(FileContext file, ValueReader values) {
    private static final List<String> KEYS = Stream.of(
                    List.of("python", "with", "secrets", "space", "maximize", "minimize", "search", "scheduler"),
                    SweepSettings.NUMBERS,
                    List.of("budget", "trial-timeout", "mlflow", "experiment"),
                    WorkerResources.KEYS)
            .flatMap(List::stream)
            .toList();

    /** Trials have their own retries. The step repeats only a sweep that has lost its place, which then continues. */
    private static final Map<String, PolicyReader.Change> RETRY =
            Map.of("retry", PolicyReader.set(Retry.times(3).on(IllegalStateException.class), Policies::retry));

    Step read(YamlNode step, StepOptions given) {
        YamlNode node = step.get("sweep");
        if (!node.isMapping()) throw node.mistake("expected keys, such as python, space and maximize");
        Problems problems = file.problems();
        StepOptions options = WorkerResources.leading(given, step, problems, "each trial. Indent it below \"sweep\"")
                .orElse(RETRY);
        int before = problems.count();
        problems.allow(node, KEYS);
        Optional<String> target = problems.attempt(() -> file.pythonTarget(node.get("python")));
        Optional<SweepSettings> settings = problems.attempt(
                        () -> settings(step.field("sweep").orElseThrow()))
                .flatMap(found -> found);
        Map<String, Expression> arguments = new PythonReader(file, values).arguments(node);
        Map<String, String> secrets = values.secrets(node, CommandReader::variable);
        Map<String, Expression> computed = computed(node, settings);
        if (problems.count() > before) return Step.BROKEN;
        var code = new SweepRecipe.Code(file.python(node.get("python")), target.orElseThrow(), arguments, secrets);
        return StepReader.task(
                options,
                node,
                new SweepRecipe(options.name(), code, settings.orElseThrow(), computed),
                shape(settings.orElseThrow()));
    }

    /** Empty if they have a mistake. */
    private Optional<SweepSettings> settings(YamlNode.Field step) {
        YamlNode node = step.value();
        Problems problems = file.problems();
        var rules = new SweepRulesReader(values);
        Search search = problems.read(node, "search", rules::search).orElse(Search.random());
        Scheduler scheduler = problems.read(node, "scheduler", rules::scheduler).orElse(Scheduler.fifo());
        int before = problems.count();
        SequencedMap<String, Domain<?>> space = rules.space(node.get("space"), search);
        if (problems.count() == before) {
            var named = node.get("space").checked(() -> SearchSpace.named(space));
            var _ = problems.read(node, "scheduler", _ -> {
                scheduler.check(named);
                return scheduler;
            });
        }
        node.exclude("repeats", "scheduler");
        String direction = step.onlyKeyOf(List.of("maximize", "minimize"));
        var objective = new SweepSettings.Objective(values.fixed(node.get(direction)), direction.equals("maximize"));
        var limits = new SweepSettings.Limits(
                problems.read(node, "budget", YamlNode::duration),
                problems.read(node, "trial-timeout", YamlNode::duration));
        var settings = new SweepSettings(space, objective, search, scheduler, WorkerResources.read(node), limits);
        if (problems.count() > before) return Optional.empty();
        var _ = node.checked(settings::tuner);
        return Optional.of(settings);
    }

    /** The options that may depend on the inputs of the run. Constant ones are checked now. */
    private Map<String, Expression> computed(YamlNode node, Optional<SweepSettings> settings) {
        Problems problems = file.problems();
        var computed = new TreeMap<String, Expression>();
        for (String key : SweepSettings.NUMBERS) {
            var _ = problems.read(node, key, value -> {
                int before = problems.count();
                Expression number = values.data(value, Shape.Kind.NUMBER).expression();
                computed.put(key, number);
                boolean canCheck = problems.count() == before && ValueReader.isConstant(number);
                return settings.filter(_ -> canCheck)
                        .map(known -> SweepSettings.with(known.tuner(), key, number.evaluate(Sources.NONE)));
            });
        }
        problems.read(node, "mlflow", this::server).ifPresent(server -> computed.put("mlflow", server));
        problems.read(node, "experiment", values::text).ifPresent(name -> computed.put("experiment", name));
        if (node.has("experiment") && !node.has("mlflow"))
            problems.add(node.get("experiment").mistake("an experiment needs \"mlflow\", the URL of its server"));
        return computed;
    }

    private Expression server(YamlNode node) {
        Expression server = values.text(node);
        if (ValueReader.isConstant(server)) {
            var _ = MlflowClient.address(URI.create(server.text(Sources.NONE)));
        }
        return server;
    }

    private static Shape shape(SweepSettings settings) {
        var config = new TreeMap<String, Shape>();
        settings.space().keySet().forEach(name -> config.put(name, Shape.ANY));
        return Shape.object(Map.of(
                "trial",
                Shape.TEXT,
                "config",
                Shape.object(config),
                "metrics",
                Shape.mapOf(Shape.ANY),
                "trials",
                Shape.NUMBER,
                "failed",
                Shape.NUMBER,
                "checkpoint",
                Shape.ANY));
    }
}
