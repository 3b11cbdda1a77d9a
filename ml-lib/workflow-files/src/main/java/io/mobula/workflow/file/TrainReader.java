package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.workflow.file.body.TrainRecipe;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a step {@code train}, which leads a training run of Python ranks. */
record TrainReader(FileContext file, ValueReader values) {
    private static final List<String> KEYS = Stream.concat(
                    Stream.of(
                            "python", "with", "script", "workers", "strategy", "restarts", "timeout", "start-timeout"),
                    WorkerResources.KEYS.stream())
            .toList();

    /** As many as the retries of other tasks, which they replace. */
    private static final int DEFAULT_RESTARTS = 3;

    private static final Shape RESULT = Shape.object(Map.of(
            "metrics", Shape.mapOf(Shape.ANY),
            "checkpoint", Shape.ANY,
            "value", Shape.ANY,
            "steps", Shape.NUMBER,
            "restarts", Shape.NUMBER));

    Step read(YamlNode step, StepOptions options) {
        YamlNode node = step.get("train");
        Problems problems = values.problems();
        if (!node.isMapping()) throw node.mistake("expected keys, such as \"train: {python: model:fit, workers: 2}\"");
        problems.allow(node, KEYS);
        StepOptions leading = WorkerResources.leading(options, step, problems, "each rank. Indent it below \"train\"");
        var recipe = new TrainRecipe(options.name(), file.python(node), loop(node), group(node), limits(node));
        return StepReader.task(leading.orElse(StepReader.NO_RETRY), node, recipe, RESULT);
    }

    private TrainRecipe.Loop loop(YamlNode node) {
        node.exclude("python", "script");
        if (node.has("python"))
            return new TrainRecipe.Function(
                    file.pythonTarget(node.get("python")), new PythonReader(file, values).arguments(node));
        if (!node.has("script"))
            throw node.mistake("the ranks need \"python: module:function\" or \"script: train.py\"");
        if (node.has("with")) throw node.get("with").mistake("a script takes its arguments in a list after its name");
        List<YamlNode> words = node.get("script").items();
        if (words.isEmpty()) throw node.get("script").mistake("the list needs the name of a script");
        YamlNode name = words.getFirst();
        String path = name.checked(() -> Path.of(values.fixed(name)).normalize().toString());
        Map<String, byte[]> files = file.project().contents(node);
        if (!files.isEmpty() && !files.containsKey(path))
            throw name.mistake("the Python project has no file " + quote(path)
                    + (path.contains(" ") ? ". Write arguments as a list, such as [train.py, --epochs, 3]" : ""));
        List<Expression> arguments = new ArrayList<>();
        words.stream().skip(1).forEach(word -> arguments.add(values.text(word)));
        return new TrainRecipe.Script(path, arguments);
    }

    private TrainRecipe.Group group(YamlNode node) {
        Resources each = WorkerResources.read(node);
        double gpus = each.amount(Resources.GPU);
        if (gpus > 0 && gpus < 1)
            throw node.find("gpus").orElse(node).mistake("ranks cannot share a GPU. Give each rank 1 or more");
        Strategy strategy =
                node.find("strategy").map(word -> word.constant(Strategy.class)).orElse(Strategy.PACK);
        YamlNode workers = node.get("workers");
        if (!workers.isMapping()) return new TrainRecipe.Group(count(workers), Optional.empty(), each, strategy);
        workers.allow(List.of("min", "max"));
        if (workers.get("min").typed() instanceof Number min
                && workers.get("max").typed() instanceof Number max
                && max.doubleValue() < min.doubleValue())
            throw workers.get("max").mistake("\"max\" is less than \"min\"");
        return new TrainRecipe.Group(count(workers.get("min")), Optional.of(count(workers.get("max"))), each, strategy);
    }

    private Expression count(YamlNode node) {
        if (!(node.typed() instanceof String) && node.whole() < 1)
            throw node.mistake("a group needs at least 1 worker");
        return values.data(node, Shape.Kind.NUMBER).expression();
    }

    private static TrainRecipe.Limits limits(YamlNode node) {
        Retry restarts = node.find("restarts")
                .map(times -> times.checked(() -> Retry.times(times.whole())))
                .orElse(Retry.times(DEFAULT_RESTARTS));
        Optional<Duration> hang = node.find("timeout").map(YamlNode::duration);
        return new TrainRecipe.Limits(restarts, hang, node.find("start-timeout").map(YamlNode::duration));
    }
}
