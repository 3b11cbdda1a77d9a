package io.mobula.workflow.file;

import io.mobula.api.Retry;
import io.mobula.run.log.FileStep;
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
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.workflow.graph.FileSteps;
import io.mobula.yaml.YamlNode;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads one step. */
record StepReader(FileContext file, VisibleNames names) {
    /** The key of a step that is no {@link StepKind}, with the further keys that belong to it. */
    enum Verb {
        SIGNAL(List.of()),
        SLEEP(List.of()),
        WORKFLOW(List.of("input")),
        VALUE(List.of()),
        ASSERT(List.of("message", "checks")),
        WAIT_FOR(List.of()),
        LAST_SUCCESS(List.of()),
        START(List.of()),
        SWITCH(SwitchReader.KEYS),
        FOR_EACH(GroupReader.MAP_KEYS),
        UNTIL(LoopReader.KEYS),
        STEPS(GroupReader.BLOCK_KEYS);

        @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list
        final List<String> keys;

        Verb(List<String> keys) {
            this.keys = keys;
        }

        /** Whether its values are computed within a task. */
        boolean hasBody() {
            return this == VALUE || this == ASSERT;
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
    private static final Map<String, PolicyReader.Change> NO_RETRY =
            Map.of("retry", PolicyReader.set(Retry.none(), Policies::retry));

    /** @param producers the steps that produce its inputs, for which it waits without naming them */
    Step read(YamlNode.Field field, Set<String> producers) {
        YamlNode node = field.value();
        if (!node.isMapping())
            throw field.key().mistake("a step needs keys with values, such as \"command: [ls, -l]\"");
        var ofOptions = new ValueReader(file.problems(), names, node.has("join"));
        StepOptions options = options(field.key().text(), node, ofOptions, producers);
        Optional<String> key =
                new MainKey(file.problems(), node.checked(file.reader().classes()::kinds)).of(field);
        if (key.isEmpty()) return Step.BROKEN;
        Step step = read(key.get(), field, options);
        return new Step(step.shape(), outs -> {
                    FileSteps.note(options.name(), new FileStep(key.get(), step.otherWorkflow()));
                    return step.wiring().wire(outs);
                })
                .writing(step.target())
                .containing(step.members())
                .onlyIf(options.start().when());
    }

    /** @param key the key that says what the step does */
    private Step read(String key, YamlNode.Field field, StepOptions options) {
        YamlNode node = field.value();
        Optional<Verb> found = Verb.find(key);
        YamlNode main = node.get(key);
        var defaults = new TreeMap<>(file.defaults());
        if (!names.takesDefaultCache()) defaults.remove("cache");
        StepOptions ofTask = options.orElse(defaults);
        VisibleNames within = (found.isEmpty() ? ofTask : options).namesWithin(names);
        boolean hasPartition =
                found.map(Verb::hasBody).orElse(true) && options.assets().mayHavePartition();
        var values = new ValueReader(file.problems(), hasPartition ? within.withPartition() : within, node.has("join"));
        if (found.isEmpty()) return new KindReader(file, values).read(key, field, ofTask);
        return switch (found.get()) {
            case SIGNAL -> new SignalReader(values).read(main, options);
            case SLEEP -> sleep(main, options, values.withoutJoin());
            case WORKFLOW -> new InnerWorkflowReader(file, values.withoutJoin()).read(node, options);
            case VALUE -> {
                Checked value = values.data(main);
                yield task(options.orElse(NO_RETRY), main, new ValueRecipe(value.expression()), value.shape());
            }
            case ASSERT -> assertion(node, options.orElse(NO_RETRY), values);
            case WAIT_FOR -> new LoopReader(file, values).waitFor(main, options);
            case LAST_SUCCESS -> new LoopReader(file, values).lastSuccess(main, options);
            case START -> new LoopReader(file, values).start(node, options);
            case UNTIL -> new LoopReader(file, values).until(node, options);
            case SWITCH -> new SwitchReader(file, values).read(node, options);
            case FOR_EACH -> new GroupReader(file).map(node, options, values);
            case STEPS -> new GroupReader(file).block(node, options, names);
        };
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
        if (!recipe.isConstant())
            return new Step(shape, outs -> {
                if (recipe instanceof ValueRecipe) FileSteps.noteRole(options.name(), FileSteps.Role.VALUE);
                if (recipe instanceof AssertRecipe) FileSteps.noteRole(options.name(), FileSteps.Role.ASSERTION);
                return options.run(outs, outs.body(recipe));
            });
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
