package io.mobula.workflow.file;

import io.mobula.workflow.BlockEnd;
import io.mobula.workflow.GraphLoop;
import io.mobula.workflow.Join;
import io.mobula.workflow.Out;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.LastSuccessRecipe;
import io.mobula.workflow.file.body.OtherRunRecipe;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.body.Round;
import io.mobula.workflow.file.body.StartRecipe;
import io.mobula.workflow.file.body.UntilRecipe;
import io.mobula.workflow.file.expression.Builtin;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.loaded.Reference;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.yaml.YamlNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the steps that become loops: {@code until} repeats steps; {@code wait-for} and {@code start} poll for a run. Also reads {@code last-success}, which looks for a run once. */
record LoopReader(FileContext file, ValueReader values) {
    static final List<String> KEYS = List.of("steps", "result", "first", "every", "max-rounds");

    /** Stops an endless loop. A loop with pauses has no such default, because it may wait for days. */
    private static final int DEFAULT_MAX_ROUNDS = 1_000;

    private static final Duration DEFAULT_POLL = Duration.ofSeconds(30);
    private static final Duration DEFAULT_POLL_AFTER_START = Duration.ofSeconds(10);
    private static final Expression NULL = new Expression.Literal(null);
    private static final String UNTIL = "until";

    Step until(YamlNode node, StepOptions options) {
        Problems problems = file.problems();
        if (!node.has("steps")) throw node.mistake("\"until\" needs \"steps\" with the steps of a round");
        Expression first = node.find("first")
                .map(value -> values.withoutJoin().data(value).expression())
                .orElse(NULL);
        Optional<Duration> pause = problems.read(node, "every", LoopReader::pause);
        Optional<Integer> maxRounds = problems.read(node, "max-rounds", LoopReader::rounds)
                .or(() -> pause.isPresent() ? Optional.empty() : Optional.of(DEFAULT_MAX_ROUNDS));

        VisibleNames names = values.names().inner(Round.NAME, Round.SHAPE);
        GroupReader.Members steps = new GroupReader(file).members(node.get("steps"), names);
        node.get("steps")
                .field(UNTIL)
                .ifPresent(step ->
                        problems.add(step.key().mistake("the condition of the loop has this name. Rename the step")));
        boolean polls = pause.isPresent() || !names.hasRead(Round.NAME);
        if (polls && names.hasCachedStep())
            problems.add(node.get(UNTIL)
                    .mistake("a step of this loop has a cache, so it would repeat its first answer."
                            + " Remove \"cache\" from the loop, its steps, the groups around it and \"defaults\""));
        else if (polls && names.hasCachedFile())
            problems.addUnlessStored(
                    node.get(UNTIL)
                            .mistake(
                                    "a file that this loop runs has a cache, so it would repeat its first answer. Remove \"cache\" there"));
        if (polls) names.notePolling();
        var atEnd = new ValueReader(problems, names, true);
        Expression condition = atEnd.data(node.get(UNTIL), Shape.Kind.BOOLEAN).expression();
        Checked result = node.find("result")
                .map(atEnd::data)
                .orElseGet(() -> new Checked(
                        Expression.orElse(steps.last().expression(), NULL),
                        steps.last().shape()));
        var end = new UntilRecipe(condition, result.expression(), maxRounds);
        Join join = end.mayFail().isEmpty() ? Join.NONE_FAILED : Join.ALL_DONE;
        return new Step(result.shape(), loop(options, first, pause, round -> {
            steps.wire(round);
            return round.decision(UNTIL).join(join).run(round.body(end));
        }));
    }

    Step waitFor(YamlNode node, StepOptions options) {
        YamlNode name = nameIn(node, List.of("workflow", "step", "scheduled", "ends", "every"));
        String workflow = workflowName(name, Reference.Kind.WATCHED_WORKFLOW);
        VisibleNames names = values.names();
        var _ = names.resolve("run.id"); // the recipe reads it
        Checked ownTime = names.resolve("run.scheduled");
        Expression scheduled = option(node, "scheduled")
                .map(values::time)
                .orElseGet(() -> Builtin.DATE
                        .check(List.of(ownTime, Checked.literal("yyyy-MM-dd")), names.zone())
                        .expression());
        List<String> ends = option(node, "ends").map(LoopReader::ends).orElse(List.of("succeeded"));
        Duration pause = option(node, "every").map(LoopReader::pause).orElse(DEFAULT_POLL);
        var look = new OtherRunRecipe(
                workflow,
                scheduled,
                ownTime.expression(),
                names.zone(),
                ends,
                option(node, "step").map(values::fixed));
        return polling(options, pause, look, Map.of("run", Shape.TEXT, "state", Shape.TEXT))
                .waitingFor(Optional.of(workflow));
    }

    Step lastSuccess(YamlNode name, StepOptions options) {
        VisibleNames names = values.names();
        var _ = names.resolve("run.id"); // the recipe reads it
        var look = new LastSuccessRecipe(
                workflowName(name, Reference.Kind.WATCHED_WORKFLOW),
                names.resolve("run.scheduled").expression(),
                names.zone());
        return StepReader.task(options, name, look, LastSuccessRecipe.SHAPE);
    }

    Step start(YamlNode step, StepOptions options) {
        YamlNode node = step.get("start");
        YamlNode name = nameIn(node, List.of("workflow", "input", "wait", "every"));
        Expression workflow = values.text(name);
        Optional<String> fixedName = ValueReader.isConstant(workflow)
                ? Optional.of(workflowName(name, Reference.Kind.STARTED_WORKFLOW))
                : Optional.empty();
        if (step.has("retry"))
            throw step.get("retry")
                    .mistake("a retry would only look at the same run again. Give \"retry\" to the other workflow");
        boolean waits = option(node, "wait").map(YamlNode::flag).orElse(true);
        if (!waits && node.has("every"))
            throw node.get("every").mistake("the step does not wait, so it has no pauses. Remove \"every\"");
        Expression input = option(node, "input")
                .map(given -> values.data(given).expression())
                .orElse(NULL);
        var _ = values.names().resolve("run.id"); // the recipe reads it
        return polling(
                        options,
                        option(node, "every").map(LoopReader::pause).orElse(DEFAULT_POLL_AFTER_START),
                        new StartRecipe(workflow, input, waits),
                        Map.of("run", Shape.TEXT))
                .waitingFor(fixedName);
    }

    /** The step has the name of a workflow, or a mapping with these keys. */
    private YamlNode nameIn(YamlNode node, List<String> keys) {
        if (!node.isMapping()) return node;
        file.problems().allow(node, keys);
        return node.get("workflow");
    }

    private static Optional<YamlNode> option(YamlNode node, String key) {
        return node.isMapping() ? node.find(key) : Optional.empty();
    }

    private String workflowName(YamlNode name, Reference.Kind kind) {
        file.problems().references().add(new Reference(kind, values.fixed(name), name.place(), Optional.empty()));
        return name.checked(() -> Workflow.define(values.fixed(name), Void.class, (_, nothing) -> nothing)
                .name());
    }

    /** @param look gives the next {@link Round} */
    private static Step polling(StepOptions options, Duration pause, Recipe look, Map<String, Shape> result) {
        return new Step(
                Shape.object(result),
                loop(
                        options,
                        NULL,
                        Optional.of(pause),
                        round -> round.w()
                                .task("check")
                                .cpus(0)
                                .join(Join.ALL_DONE)
                                .run(round.body(look))));
    }

    /** @param round wires the steps of a round, and gives the next {@link Round} */
    private static Outs.Part loop(StepOptions options, Expression first, Optional<Duration> pause, Outs.Part round) {
        return outs -> {
            Out<Map<String, ?>> start = GroupReader.untyped(outs.value(Round.first(first)));
            GraphLoop<Map<String, ?>> loop =
                    outs.w().loop(options.name(), start).until(new Round.IsDone());
            Out<?> end = options.apply(pause.map(loop::every).orElse(loop), outs)
                    .repeat(carried -> GroupReader.untyped(round.wire(outs.inner(Round.NAME, carried))));
            return outs.inner(Round.NAME, end).value(Round.PREVIOUS);
        };
    }

    private static List<String> ends(YamlNode node) {
        if (node.items().isEmpty()) throw node.mistake("the wait would never end. Name at least one state");
        return node.items().stream()
                .map(end -> YamlNode.word(end.constant(BlockEnd.State.class)))
                .sorted()
                .toList();
    }

    private static Duration pause(YamlNode node) {
        if (node.duration().isZero()) throw node.mistake("the pause must be longer than 0");
        return node.duration();
    }

    private static int rounds(YamlNode node) {
        if (node.whole() < 1) throw node.mistake("a loop has at least 1 round");
        return node.whole();
    }
}
