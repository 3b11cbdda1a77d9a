package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.api.Retry;
import io.mobula.workflow.Join;
import io.mobula.workflow.Out;
import io.mobula.workflow.Policies;
import io.mobula.workflow.file.body.AssertRecipe;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.body.ToInstant;
import io.mobula.workflow.file.body.ValueRecipe;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.YamlNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads one step. */
record StepReader(FileContext file, VisibleNames names) {
    /** The key that says what a step does, with the further keys that belong to it. */
    enum Verb {
        COMMAND(CommandReader.KEYS, AssetOptions.KEYS),
        SHELL(CommandReader.SHELL_KEYS, AssetOptions.KEYS),
        SCRIPT(CommandReader.KEYS, AssetOptions.KEYS),
        HTTP(List.of(), AssetOptions.KEYS),
        JAVA(List.of("with"), AssetOptions.KEYS),
        PYTHON(PythonReader.KEYS, AssetOptions.KEYS),
        NOTEBOOK(PythonReader.NOTEBOOK_KEYS, AssetOptions.KEYS),
        SWEEP(List.of(), AssetOptions.KEYS),
        TRAIN(List.of(), AssetOptions.KEYS),
        TABLE(List.of("produces", "reads")),
        SIGNAL(List.of()),
        SLEEP(List.of()),
        WORKFLOW(List.of("input")),
        VALUE(List.of()),
        ASSERT(List.of("message", "checks")),
        WAIT_FOR(List.of()),
        START(List.of()),
        SWITCH(SwitchReader.KEYS),
        FOR_EACH(GroupReader.MAP_KEYS),
        UNTIL(LoopReader.KEYS),
        STEPS(GroupReader.BLOCK_KEYS);

        @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
        private final List<String> keys;

        Verb(List<String> keys) {
            this.keys = keys;
        }

        Verb(List<String> keys, List<String> moreKeys) {
            this(Stream.concat(keys.stream(), moreKeys.stream()).toList());
        }

        /** Whether its values are computed within a task. */
        boolean hasBody() {
            return takesDefaults() || this == VALUE || this == ASSERT;
        }

        boolean takesDefaults() {
            return keys.contains("produces");
        }

        static Optional<Verb> find(String key) {
            return Arrays.stream(values())
                    .filter(verb -> verb.key().equals(key))
                    .findFirst();
        }

        String key() {
            return YamlNode.word(this);
        }
    }

    /** The keys that some step can have, without those of {@link StepKinds}. */
    static final List<String> KEYS = Stream.of(
                    Arrays.stream(Verb.values()).map(Verb::key),
                    Stream.of("after", "join", "when"),
                    PolicyReader.KEYS.stream(),
                    Arrays.stream(Verb.values()).flatMap(verb -> verb.keys.stream()))
            .flatMap(keys -> keys)
            .distinct()
            .toList();

    /** For steps that give the same value in every attempt, or repeat their work themselves. */
    static final Map<String, PolicyReader.Change> NO_RETRY =
            Map.of("retry", PolicyReader.set(Retry.none(), Policies::retry));

    /** @param producers the steps that produce its inputs, for which it waits without naming them */
    Step read(YamlNode.Field field, Set<String> producers) {
        YamlNode node = field.value();
        if (!node.isMapping())
            throw field.key().mistake("a step needs keys with values, such as \"command: [ls, -l]\"");
        var ofOptions = new ValueReader(file.problems(), names, node.has("join"));
        StepOptions options = options(field.key().text(), node, ofOptions, producers);
        Optional<String> key = mainKey(field);
        if (key.isEmpty()) return Step.BROKEN;
        Optional<Verb> found = Verb.find(key.get());
        YamlNode main = node.get(key.get());
        StepOptions ofTask = options.orElse(file.defaults());
        VisibleNames within = (found.map(Verb::takesDefaults).orElse(true) ? ofTask : options).namesWithin(names);
        boolean hasPartition =
                found.map(Verb::hasBody).orElse(true) && options.assets().mayHavePartition();
        var values = new ValueReader(file.problems(), hasPartition ? within.withPartition() : within, node.has("join"));
        if (found.isEmpty()) return new KindReader(file, values).read(key.get(), main, ofTask);
        Verb verb = found.get();
        return switch (verb) {
            case COMMAND, SHELL, SCRIPT -> new CommandReader(file, values).read(verb, node, ofTask);
            case HTTP -> task(ofTask, main, new HttpReader(values, file.inputs()).read(main), Shape.ANSWER);
            case JAVA -> new JavaReader(values, file.reader().classes()).read(node, ofTask);
            case PYTHON -> new PythonReader(file, values).function(node, ofTask);
            case NOTEBOOK -> new PythonReader(file, values).notebook(node, ofTask);
            case SWEEP -> new SweepReader(file, values).read(node, ofTask);
            case TRAIN -> new TrainReader(file, values).read(node, ofTask);
            case TABLE -> new TableReader(file, values).read(main, ofTask);
            case SIGNAL -> new SignalReader(values).read(main, options);
            case SLEEP -> sleep(main, options, values.withoutJoin());
            case WORKFLOW -> new InnerWorkflowReader(file, values.withoutJoin()).read(node, options);
            case VALUE -> {
                Checked value = values.data(main);
                yield task(options.orElse(NO_RETRY), main, new ValueRecipe(value.expression()), value.shape());
            }
            case ASSERT -> assertion(node, options.orElse(NO_RETRY), values);
            case WAIT_FOR -> new LoopReader(file, values).waitFor(main, options);
            case START -> new LoopReader(file, values).start(node, options);
            case UNTIL -> new LoopReader(file, values).until(node, options);
            case SWITCH -> new SwitchReader(file, values).read(node, options);
            case FOR_EACH -> new GroupReader(file).map(node, options, values);
            case STEPS -> new GroupReader(file).block(node, options, names);
        };
    }

    /** The key that says what the step does: that of a verb or of a {@link StepKind}. */
    private Optional<String> mainKey(YamlNode.Field step) {
        YamlNode node = step.value();
        Problems problems = file.problems();
        Set<String> kinds = node.checked(file.reader().classes()::kinds).byKey().keySet();
        if (node.has("s3") && !kinds.contains("s3"))
            throw step.key()
                    .mistake(
                            "the step needs the S3 module. Start with `mobula --with s3`, or add the dependency io.mobula:mobula-s3");
        int before = problems.count();
        problems.allow(node, Stream.concat(KEYS.stream(), kinds.stream()).toList());
        List<String> all = Stream.concat(Arrays.stream(Verb.values()).map(Verb::key), kinds.stream())
                .toList();
        var given = new ArrayList<>(all.stream().filter(node::has).toList());
        boolean repeats = node.has(Verb.FOR_EACH.key()) || node.has(Verb.UNTIL.key());
        if (repeats) given.remove(Verb.STEPS.key());
        if (given.isEmpty() && problems.count() > before) return Optional.empty(); // probably a misspelt verb
        if (given.isEmpty())
            throw step.key().mistake("the step does nothing. Give it one of the keys " + String.join(", ", all));
        if (given.size() > 1)
            throw step.key()
                    .mistake("the step has both " + quote(given.get(0)) + " and " + quote(given.get(1))
                            + (repeats ? ". Put the work that is repeated under \"steps\"" : ". Make two steps"));
        for (YamlNode.Field field : node.fields()) checkBelongs(field.key(), given.getFirst());
        return Optional.of(given.getFirst());
    }

    private void checkBelongs(YamlNode key, String main) {
        List<String> own = Verb.find(main).map(verb -> verb.keys).orElse(AssetOptions.KEYS);
        if (own.contains(key.text()) || main.equals(key.text())) return;
        List<String> owners = Arrays.stream(Verb.values())
                .filter(other -> other.keys.contains(key.text()))
                .map(other -> other == Verb.STEPS ? "a block of \"steps\"" : quote(other.key()))
                .toList();
        if (!owners.isEmpty())
            file.problems()
                    .add(key.mistake(quote(key.text()) + " belongs to " + String.join(" or ", owners) + ", not to "
                            + quote(main)
                            + (belongsBelow(main, key.text()) ? ". Indent it below " + quote(main) : "")));
    }

    private boolean belongsBelow(String main, String key) {
        StepKind kind = file.reader().classes().kinds().byKey().get(main);
        return kind == null
                ? (main.equals(Verb.HTTP.key()) && key.equals("secrets"))
                        || (main.equals(Verb.START.key())
                                && List.of("input", "every").contains(key))
                        || (main.equals(Verb.WAIT_FOR.key()) && key.equals("every"))
                : kind.schema().parts.stream().anyMatch(part -> part.key.equals(key));
    }

    private StepOptions options(String name, YamlNode node, ValueReader values, Set<String> producers) {
        Problems problems = file.problems();
        var after = new TreeSet<String>();
        producers.forEach(step -> after.add(VisibleNames.STEPS + step));
        problems.eachItem(
                node, "after", step -> after.add(step.checked(() -> names.await(VisibleNames.STEPS + step.text()))));
        var start = new StepOptions.Start(
                List.copyOf(after),
                problems.read(node, "join", rule -> rule.constant(Join.class)).orElse(Join.ALL_SUCCEEDED),
                node.find("when")
                        .map(condition ->
                                values.data(condition, Shape.Kind.BOOLEAN).expression()));
        return new StepOptions(
                name,
                start,
                new PolicyReader(values, file.reader().classes()).read(node),
                AssetOptions.read(node, values));
    }

    /** @param place where a mistake in a constant body is reported */
    static Step task(StepOptions options, YamlNode place, Recipe recipe, Shape ofBody) {
        Shape shape = options.assets().check().isPresent() ? Shape.BOOLEAN : ofBody;
        if (!recipe.isConstant()) return new Step(shape, outs -> options.run(outs, outs.body(recipe)));
        var body = place.checked(() -> recipe.body(Sources.NONE));
        return new Step(shape, outs -> options.run(outs, body));
    }

    private static Step sleep(YamlNode node, StepOptions options, ValueReader values) {
        if (!node.isMapping()) {
            Duration time = node.duration();
            return new Step(Shape.ANY, outs -> options.task(outs).sleep(time));
        }
        values.problems().allow(node, List.of("until"));
        Expression end = values.time(node.get("until"));
        var toInstant = new ToInstant(values.names().zone());
        return new Step(Shape.ANY, outs -> {
            Out<Object> time = GroupReader.untyped(outs.value(end));
            return options.task(outs).sleepUntil(time.map(toInstant));
        });
    }

    private static Step assertion(YamlNode node, StepOptions options, ValueReader values) {
        YamlNode condition = node.get("assert");
        Expression message = node.find("message").map(values::text).orElse(AssertRecipe.DEFAULT_MESSAGE);
        var recipe = new AssertRecipe(values.data(condition, Shape.Kind.BOOLEAN).expression(), message);
        return task(options, condition, recipe, Shape.BOOLEAN);
    }
}
