package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.DURATION;
import static io.mobula.workflow.file.StepSetting.Type.INTEGER;
import static io.mobula.workflow.file.StepSetting.Type.NUMBER;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;

import io.mobula.api.Retry;
import io.mobula.run.mlflow.MlflowClient;
import io.mobula.tune.Domain;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.tune.SearchSpace;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.OnlyStepRecipe;
import io.mobula.workflow.file.body.SweepRecipe;
import io.mobula.workflow.file.body.SweepSettings;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.kind.Variables;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/** The step {@code sweep}, which leads the trials of a Python function. */
public final class SweepStep implements RecipeKind {
    /** Trials have their own retries. The step repeats only a sweep that has lost its place, which then continues. */
    private static final Retry RETRY = Retry.times(3).on(IllegalStateException.class);

    private static final StepSetting[] SETTINGS = WorkerResources.after(
            StepSetting.of(
                            "python",
                            TEXT,
                            "The function train(config, trial) or objective(trial), as module:name. Without it, programs ask for trials.")
                    .literal()
                    .optional(),
            Keywords.setting("Its further arguments.").needs("python"),
            Variables.SECRETS.needs("python"),
            SweepRules.SPACE,
            StepSetting.of("maximize", TEXT, "The metric that should be high."),
            StepSetting.of("minimize", TEXT, "The metric that should be low."),
            SweepRules.SEARCH,
            SweepRules.SAMPLER,
            SweepRules.SCHEDULER.insteadOf("repeats"),
            StepSetting.of("trials", INTEGER, "The number of trials.").optional(),
            StepSetting.of("concurrency", INTEGER, "How many trials run at a time.")
                    .optional(),
            StepSetting.of("seed", INTEGER, "The seed of the search.").optional(),
            StepSetting.of("repeats", INTEGER, "How often each configuration runs.")
                    .optional(),
            StepSetting.of("goal", NUMBER, "The sweep ends when the metric reaches this value.")
                    .optional(),
            StepSetting.of("patience", INTEGER, "The sweep ends after this many trials without a better one.")
                    .optional(),
            StepSetting.of("retry", INTEGER, "How often a trial runs again after an exception.")
                    .optional(),
            StepSetting.of(
                            SweepSettings.GIVE_UP,
                            StepSetting.Type.SCALAR,
                            "The sweep fails when this many first trials have thrown the same exception. The word never lets all trials run.")
                    .needs("python"),
            StepSetting.of(
                            "retry-failed",
                            StepSetting.Type.BOOLEAN,
                            "Whether a retry of this step keeps its sweep, and runs the failed trials again. Default: false.")
                    .literal()
                    .needs("python"),
            StepSetting.of("workers", INTEGER, "The number of workers of each trial. Default: 1.")
                    .needs("python"),
            StepSetting.of(
                            "reuse-processes",
                            StepSetting.Type.BOOLEAN,
                            "Whether a process may run one trial after another. Default: false.")
                    .literal()
                    .needs("python"),
            StepSetting.of("budget", DURATION, "The limit for the whole sweep.").optional(),
            StepSetting.of("trial-timeout", DURATION, "The limit for each trial.")
                    .optional(),
            ChangeKey.SETTING,
            StepSetting.of("mlflow", TEXT, "The URL of an MLflow server, on which each trial gets a run.")
                    .needs("python"),
            StepSetting.of("experiment", TEXT, "It names an experiment on the server whose URL is in mlflow.")
                    .needs("mlflow"));

    @Override
    public StepSetting schema() {
        return StepSetting.group(
                        "sweep",
                        "Searches for the best configuration. The result has trial, config, metrics, checkpoint, trials and failed.",
                        SETTINGS)
                .oneOf("maximize", "minimize")
                .example("{python: model:fit, space: {rate: {uniform: [0, 1]}}, maximize: score}");
    }

    @Override
    public TaskPlan plan(StepSource step) {
        YamlNode node = step.main();
        if (!node.isMapping()) return TaskPlan.BROKEN;
        Problems problems = step.problems();
        WorkerResources.refuseBeside(step, "trial");
        FileProject project = FileProject.of(step);
        Optional<String> target = problems.read(node, "python", project::target);
        Optional<SweepSettings> settings =
                problems.attempt(() -> settings(step)).flatMap(found -> found);
        Map<String, Expression> arguments = Keywords.read(node, step.values());
        Map<String, String> secrets = Variables.secrets(node, step.values());
        Map<String, Expression> computed = computed(node, step.values(), settings);
        if (target.isPresent() != node.has("python") || settings.isEmpty()) return TaskPlan.BROKEN;
        boolean reuses = problems.read(node, "reuse-processes", YamlNode::flag).orElse(false);
        SweepRecipe.Code code = target.map(function ->
                        new SweepRecipe.Code(project.get(node.get("python")), function, arguments, secrets, reuses))
                .orElse(null);
        var recipe = new SweepRecipe(step.name(), code, settings.get(), computed);
        var plan = new TaskPlan(ChangeKey.apply(node, recipe), shape(settings.get())).leadingWorkers(RETRY);
        return step.file().isOnlyStep(step.name())
                ? plan.executing(new OnlyStepRecipe(step.name(), plan.recipe()))
                : plan;
    }

    /** Empty if they have a mistake. */
    private static Optional<SweepSettings> settings(StepSource step) {
        YamlNode node = step.main();
        ValueReader values = step.values();
        Problems problems = values.problems();
        var rules = new SweepRules(values);
        Search search = problems.read(node, "search", rules::search)
                .or(() -> problems.read(node, "sampler", sampler -> rules.sampler(sampler, FileProject.of(step))))
                .orElse(Search.random());
        Scheduler scheduler = problems.read(node, "scheduler", rules::scheduler).orElse(Scheduler.fifo());
        int before = problems.count();
        SequencedMap<String, Domain<?>> space =
                node.has("space") ? rules.space(node.get("space"), search) : new LinkedHashMap<>();
        if (problems.count() == before) {
            var named =
                    node.has("space") ? node.get("space").checked(() -> SearchSpace.named(space)) : SearchSpace.open();
            var _ = problems.read(node, "scheduler", _ -> {
                scheduler.check(named);
                return scheduler;
            });
        }
        String direction = step.field().onlyKeyOf(List.of("maximize", "minimize"));
        var objective = new SweepSettings.Objective(values.fixed(node.get(direction)), direction.equals("maximize"));
        var limits = new SweepSettings.Limits(
                problems.read(node, "budget", YamlNode::duration),
                problems.read(node, "trial-timeout", YamlNode::duration));
        boolean retriesFailed =
                problems.read(node, "retry-failed", YamlNode::flag).orElse(false);
        var settings = new SweepSettings(
                space, objective, search, scheduler, WorkerResources.read(node), limits, retriesFailed);
        if (problems.count() > before) return Optional.empty();
        var _ = node.checked(settings::tuner);
        return Optional.of(settings);
    }

    /** The options that may depend on the inputs of the run. Constant ones are checked now. */
    private static Map<String, Expression> computed(
            YamlNode node, ValueReader values, Optional<SweepSettings> settings) {
        Problems problems = values.problems();
        var computed = new TreeMap<String, Expression>();
        for (String key : SweepSettings.NUMBERS) {
            var _ = problems.read(node, key, value -> {
                int before = problems.count();
                Expression number = (key.equals(SweepSettings.GIVE_UP)
                                ? values.data(value)
                                : values.data(value, Shape.Kind.NUMBER))
                        .expression();
                computed.put(key, number);
                boolean canCheck = problems.count() == before && ValueReader.isConstant(number);
                return settings.filter(_ -> canCheck)
                        .map(known -> SweepSettings.with(known.tuner(), key, number.evaluate(Sources.NONE)));
            });
        }
        problems.read(node, "mlflow", url -> server(url, values)).ifPresent(server -> computed.put("mlflow", server));
        problems.read(node, "experiment", values::text).ifPresent(name -> computed.put("experiment", name));
        return computed;
    }

    private static Expression server(YamlNode node, ValueReader values) {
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
                config.isEmpty() ? Shape.mapOf(Shape.ANY) : Shape.object(config),
                "metrics",
                Shape.mapOf(Shape.ANY),
                "trials",
                Shape.NUMBER,
                "failed",
                Shape.NUMBER,
                "checkpoint",
                Shape.ANY,
                "earlier_checkpoint",
                Shape.ANY));
    }
}
