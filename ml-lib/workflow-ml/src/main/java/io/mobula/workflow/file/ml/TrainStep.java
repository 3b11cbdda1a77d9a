package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.DURATION;
import static io.mobula.workflow.file.StepSetting.Type.INTEGER;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.workflow.file.StepSetting.Type.TEXTS;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.api.Retry;
import io.mobula.api.resource.Resources;
import io.mobula.api.resource.Strategy;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.TrainRecipe;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The step {@code train}, which leads a training run of Python ranks. */
public final class TrainStep implements RecipeKind {
    /** As many as the retries of other tasks, which they replace. */
    private static final int DEFAULT_RESTARTS = 3;

    private static final Shape RESULT = Shape.object(Map.of(
            "metrics", Shape.mapOf(Shape.ANY),
            "checkpoint", Shape.ANY,
            "value", Shape.ANY,
            "steps", Shape.NUMBER,
            "restarts", Shape.NUMBER));

    private static final StepSetting[] SETTINGS = WorkerResources.after(
            StepSetting.of("python", TEXT, "The function of each rank.")
                    .literal()
                    .example("module:function"),
            Keywords.setting(
                            "A function gets these arguments, but a script takes its arguments in a list after its name.")
                    .needs("python"),
            StepSetting.of("script", TEXTS, "A script for torchrun in the Python project, and its arguments.")
                    .example("train.py")
                    .insteadOf("python"),
            StepSetting.group(
                            "workers",
                            "The number of ranks, or the limits of an elastic group.",
                            StepSetting.of("min", INTEGER, "The group waits for this many."),
                            StepSetting.of("max", INTEGER, "The group grows up to this many."))
                    .or(INTEGER),
            StepSetting.choice("strategy", YamlNode.words(Strategy.class), "How the ranks are placed. Default: pack.")
                    .optional(),
            StepSetting.of("retry", INTEGER, "How often the group starts again after a failure. Default: 3.")
                    .literal()
                    .optional(),
            StepSetting.of("restarts", INTEGER, "The same as retry. Stored workflow files have it.")
                    .literal()
                    .renamedTo("retry"),
            ChangeKey.SETTING,
            StepSetting.of("timeout", DURATION, "How long ranks wait for each other at a report.")
                    .optional(),
            StepSetting.of("start-timeout", DURATION, "How long the group waits for its resources.")
                    .optional());

    @Override
    public StepSetting schema() {
        return StepSetting.group(
                        "train",
                        "Trains with a group of Python ranks. The result has metrics, checkpoint, value, steps and restarts.",
                        SETTINGS)
                .example("{python: model:fit, workers: 2}");
    }

    @Override
    public TaskPlan plan(StepSource step) {
        YamlNode node = step.main();
        WorkerResources.refuseBeside(step, "rank");
        var recipe = new TrainRecipe(
                step.name(), FileProject.of(step).get(node), loop(step), group(node, step.values()), limits(node));
        return new TaskPlan(ChangeKey.apply(node, recipe), RESULT).leadingWorkers(Retry.none());
    }

    private static TrainRecipe.Loop loop(StepSource step) {
        YamlNode node = step.main();
        ValueReader values = step.values();
        if (node.has("python"))
            return new TrainRecipe.Function(
                    FileProject.of(step).target(node.get("python")), Keywords.read(node, values));
        List<YamlNode> words = node.get("script").items();
        if (words.isEmpty()) throw node.get("script").mistake("the list needs the name of a script");
        YamlNode name = words.getFirst();
        String path = name.checked(() -> Path.of(values.fixed(name)).normalize().toString());
        Map<String, byte[]> files = FileProject.of(step).contents(node);
        if (!files.isEmpty() && !files.containsKey(path))
            throw name.mistake("the Python project has no file " + quote(path)
                    + (path.contains(" ") ? ". Write arguments as a list, such as [train.py, --epochs, 3]" : ""));
        List<Expression> arguments = new ArrayList<>();
        words.stream().skip(1).forEach(word -> arguments.add(values.text(word)));
        return new TrainRecipe.Script(path, arguments);
    }

    private static TrainRecipe.Group group(YamlNode node, ValueReader values) {
        Resources each = WorkerResources.read(node);
        double gpus = each.amount(Resources.GPU);
        if (gpus > 0 && gpus < 1)
            throw node.find("gpus").orElse(node).mistake("ranks cannot share a GPU. Give each rank 1 or more");
        Strategy strategy =
                node.find("strategy").map(word -> word.constant(Strategy.class)).orElse(Strategy.PACK);
        YamlNode workers = node.get("workers");
        if (!workers.isMapping())
            return new TrainRecipe.Group(count(workers, values), Optional.empty(), each, strategy);
        if (workers.get("min").typed() instanceof Number min
                && workers.get("max").typed() instanceof Number max
                && max.doubleValue() < min.doubleValue())
            throw workers.get("max").mistake("\"max\" is less than \"min\"");
        return new TrainRecipe.Group(
                count(workers.get("min"), values), Optional.of(count(workers.get("max"), values)), each, strategy);
    }

    private static Expression count(YamlNode node, ValueReader values) {
        if (!(node.typed() instanceof String) && node.whole() < 1)
            throw node.mistake("a group needs at least 1 worker");
        return values.data(node, Shape.Kind.NUMBER).expression();
    }

    private static TrainRecipe.Limits limits(YamlNode node) {
        Retry restarts = node.find("retry")
                .or(() -> node.find("restarts"))
                .map(times -> times.checked(() -> Retry.times(times.whole())))
                .orElse(Retry.times(DEFAULT_RESTARTS));
        Optional<Duration> hang = node.find("timeout").map(YamlNode::duration);
        return new TrainRecipe.Limits(restarts, hang, node.find("start-timeout").map(YamlNode::duration));
    }
}
