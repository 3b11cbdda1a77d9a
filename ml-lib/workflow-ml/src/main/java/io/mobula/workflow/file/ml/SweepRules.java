package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.ANY;
import static io.mobula.workflow.file.StepSetting.Type.INTEGER;
import static io.mobula.workflow.file.StepSetting.Type.NUMBER;
import static io.mobula.workflow.file.StepSetting.Type.SCALAR;
import static io.mobula.workflow.file.StepSetting.Type.TEXTS;

import io.mobula.python.PythonTrainable;
import io.mobula.tune.Domain;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.PythonArguments;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Reads the space, the search and the scheduler of a sweep. */
record SweepRules(ValueReader values) {
    private static final List<String> DOMAINS = List.of("uniform", "log-uniform", "range", "log-range", "choice");
    private static final List<String> SCHEDULERS = List.of("asha", "hyper-band", "median-stopping", "population-based");
    private static final String ITERATIONS = "The most iterations of a trial.";

    private enum SearchName {
        RANDOM,
        GRID,
        QUASI_RANDOM,
        TPE,
        CMA_ES,
        GAUSSIAN_PROCESS,
        BOHB
    }

    private enum Pace {
        LOCKSTEP,
        EAGER,
        ASYNCHRONOUS
    }

    static final StepSetting SPACE = StepSetting.group(
                    "space",
                    "A domain or a fixed value for each parameter. Without it, the trials suggest their parameters.",
                    StepSetting.of("uniform", NUMBER, "The two ends.").list(),
                    StepSetting.of("log-uniform", NUMBER, "The two ends.").list(),
                    StepSetting.of("range", INTEGER, "The two ends.").list(),
                    StepSetting.of("log-range", INTEGER, "The two ends.").list(),
                    StepSetting.of("choice", ANY, "A list of values."),
                    count("points", "The number of values in a grid."),
                    count("step", "The distance between the values of a range. Default: 1."))
            .oneOf(DOMAINS.toArray(String[]::new))
            .or(SCALAR)
            .map()
            .optional();

    static final StepSetting SEARCH = StepSetting.choice("search", YamlNode.words(SearchName.class), "Default: random.")
            .optional();

    static final StepSetting SAMPLER = StepSetting.group(
                    "sampler",
                    "A sampler of Optuna, for trials that suggest their parameters.",
                    StepSetting.of(
                                    "python",
                                    StepSetting.Type.TEXT,
                                    "Its class, or a function that returns it, as module:name.")
                            .literal(),
                    Keywords.setting("Its arguments."))
            .example("{python: optuna.samplers:TPESampler}")
            .insteadOf("search");

    static final StepSetting SCHEDULER = StepSetting.group(
                    "scheduler",
                    "A scheduler needs a number of iterations. Without this key no trial is stopped.",
                    count("asha", ITERATIONS),
                    count("hyper-band", ITERATIONS),
                    count("median-stopping", ITERATIONS),
                    count("population-based", ITERATIONS),
                    count("grace", "The iterations before a trial can be stopped. Default: 1."),
                    count("reduction", "One of this many trials continues at each rung."),
                    StepSetting.choice("pace", YamlNode.words(Pace.class), "For asha. Default: lockstep.")
                            .optional(),
                    count("min-trials", "For median-stopping. Default: 3."),
                    count("interval", "The iterations between two comparisons of a population."),
                    StepSetting.of("change", TEXTS, "The parameters that a population changes.")
                            .optional())
            .example("{asha: 9}");

    private static StepSetting count(String key, String description) {
        return StepSetting.of(key, INTEGER, description).literal().optional();
    }

    SequencedMap<String, Domain<?>> space(YamlNode node, Search search) {
        var space = new LinkedHashMap<String, Domain<?>>();
        for (YamlNode.Field field : node.fields())
            values.problems().check(() -> {
                Domain<?> domain = field.value().checked(() -> domain(field));
                if (search instanceof Search.Grid && domain.grid().isEmpty())
                    throw field.value().mistake("a grid needs the number of values in this range. Add \"points: 5\"");
                space.put(field.key().text(), domain);
            });
        return space;
    }

    private Domain<?> domain(YamlNode.Field field) {
        YamlNode node = field.value();
        if (node.isSingle()) return Domain.choice(constant(node));
        if (!node.isMapping())
            throw node.mistake(
                    "a list could be a range or a choice. Write {uniform: […]}, {range: […]} or {choice: […]}");
        String kind = field.onlyKeyOf(DOMAINS);
        node.allow(kind.equals("choice") ? List.of(kind) : List.of(kind, kind.equals("range") ? "step" : "points"));
        List<YamlNode> items = node.get(kind).items();
        if (kind.equals("choice"))
            return new Domain.Values<>(items.stream().map(this::constant).toList());
        if (items.size() != 2) throw node.get(kind).mistake("a range needs two numbers, as in [1, 10]");
        YamlNode min = items.getFirst();
        YamlNode max = items.getLast();
        if (kind.equals("range")) return Domain.range(min.whole(), max.whole(), whole(node, "step", 1));
        if (kind.equals("log-range")) {
            Domain.LogWhole range = Domain.logRange(min.whole(), max.whole());
            return node.has("points") ? range.points(node.get("points").whole()) : range;
        }
        Domain.Real range = kind.equals("uniform")
                ? Domain.uniform(min.number(), max.number())
                : Domain.logUniform(min.number(), max.number());
        return node.has("points") ? range.points(node.get("points").whole()) : range;
    }

    private Object constant(YamlNode node) {
        Expression value = Keywords.ordered(values.data(node), node);
        if (!ValueReader.isConstant(value))
            throw node.mistake(
                    "the space must be known before the run. Pass other values to the function under \"with\"");
        return Objects.requireNonNullElse(
                PythonArguments.plain(value.evaluate(Sources.NONE)), PythonTrainable.None.NONE);
    }

    Search search(YamlNode node) {
        return switch (node.constant(SearchName.class)) {
            case RANDOM -> Search.random();
            case GRID -> Search.grid();
            case QUASI_RANDOM -> Search.quasiRandom();
            case TPE -> Search.tpe();
            case CMA_ES -> Search.cmaEs();
            case GAUSSIAN_PROCESS -> Search.gaussianProcess();
            case BOHB -> Search.bohb();
        };
    }

    Search sampler(YamlNode node, FileProject project) {
        var arguments = new LinkedHashMap<String, @Nullable Object>();
        Keywords.read(node, values).forEach((name, value) -> {
            if (!ValueReader.isConstant(value))
                throw node.get("with").mistake("the arguments of a sampler must be known before the run");
            arguments.put(name, PythonArguments.plain(value.evaluate(Sources.NONE)));
        });
        return project.get(node).sampler(project.target(node.get("python")), arguments);
    }

    Scheduler scheduler(YamlNode node) {
        List<String> given = SCHEDULERS.stream().filter(node::has).toList();
        if (given.size() != 1)
            throw node.mistake("a scheduler needs exactly one of the keys " + String.join(", ", SCHEDULERS));
        String kind = given.getFirst();
        int iterations = node.get(kind).whole();
        node.allow(
                switch (kind) {
                    case "asha" -> List.of(kind, "grace", "reduction", "pace");
                    case "hyper-band" -> List.of(kind, "grace", "reduction");
                    case "median-stopping" -> List.of(kind, "min-trials");
                    default -> List.of(kind, "interval", "change");
                });
        return switch (kind) {
            case "asha" -> asha(node, iterations);
            case "hyper-band" -> Scheduler.hyperBand(iterations, whole(node, "grace", 1), whole(node, "reduction", 3));
            case "median-stopping" -> Scheduler.medianStopping(iterations, whole(node, "min-trials", 3));
            default ->
                Scheduler.populationBased(
                        iterations,
                        node.get("interval").whole(),
                        node.get("change").items().stream().map(YamlNode::text).toArray(String[]::new));
        };
    }

    private static Scheduler asha(YamlNode node, int iterations) {
        Scheduler.Asha asha = Scheduler.asha(iterations, whole(node, "grace", 1), whole(node, "reduction", 4));
        return switch (node.find("pace").map(pace -> pace.constant(Pace.class)).orElse(Pace.LOCKSTEP)) {
            case LOCKSTEP -> asha;
            case EAGER -> asha.eager();
            case ASYNCHRONOUS -> asha.asynchronous();
        };
    }

    private static int whole(YamlNode node, String key, int usual) {
        return node.find(key).map(YamlNode::whole).orElse(usual);
    }
}
