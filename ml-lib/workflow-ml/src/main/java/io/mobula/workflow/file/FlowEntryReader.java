package io.mobula.workflow.file;

import io.mobula.api.Mobula;
import io.mobula.python.PythonProject;
import io.mobula.python.flow.FlowEntry;
import io.mobula.python.flow.PythonFlow;
import io.mobula.trigger.Triggers;
import io.mobula.workflow.IfChanged;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.IfChangedRecipe;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.body.SweepRecipe;
import io.mobula.workflow.file.body.TrainRecipe;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a sweep or a training run of a Python workflow or program as the only step of a file, and a schedule as its trigger. */
abstract class FlowEntryReader implements FlowEntry.Reader {
    /** Public only for the service loader. */
    public static final class Service extends FlowEntryReader {}

    @Override
    public FlowEntry.Plan read(FlowEntry entry) {
        TaskPlan plan = plan(entry);
        return new FlowEntry.Plan(
                () -> plan.recipe().body(entry.inputs()::get).call(),
                plan.leaderRetry().orElseThrow());
    }

    @Override
    public FlowEntry.Tuning tuning(FlowEntry entry) {
        IfChangedRecipe chosen = withChoice(entry);
        var sweep = (SweepRecipe) chosen.recipe();
        return new FlowEntry.Tuning(
                sweep.tuner(entry.inputs()::get, chosen.choice()),
                Optional.ofNullable(sweep.code()).map(_ -> sweep.trainable(entry.inputs()::get)),
                sweep.settings().space());
    }

    @Override
    public Map<String, @Nullable Object> train(FlowEntry entry, Mobula mobula) {
        IfChangedRecipe chosen = withChoice(entry);
        return ((TrainRecipe) chosen.recipe()).fit(mobula, entry.inputs()::get, chosen.choice());
    }

    @Override
    public Workflow<Object, Object> define(PythonFlow flow, List<PythonFlow.Input> parameters) {
        return PythonDefinition.of(flow, parameters).workflow();
    }

    @Override
    public void schedule(
            FlowEntry entry, PythonFlow flow, List<PythonFlow.Input> parameters, String inputJson, Mobula mobula) {
        var problems = new Problems(true);
        var values = new ValueReader(problems, VisibleNames.root(FileZone.NONE, Set.of()), false);
        var triggers = new TriggerReader(values, flow.name(), new InputCheck(List.of())).read(entry.parse());
        if (problems.count() > 0) throw entry.refusal(problems.shown());
        Object input = Objects.requireNonNull(Data.parse(inputJson, "The input", _ -> {}));
        var definition = PythonDefinition.of(flow, parameters);
        definition.checkInput(input);
        triggers.forEach(one -> Triggers.on(mobula).set(one.trigger(), definition.workflow(), input));
    }

    private static IfChangedRecipe withChoice(FlowEntry entry) {
        var recipe = plan(entry).recipe();
        return recipe instanceof IfChangedRecipe chosen
                ? chosen
                : new IfChangedRecipe((IfChangedRecipe.Resumable) recipe, IfChanged.STOP);
    }

    private static TaskPlan plan(FlowEntry entry) {
        RecipeKind kind = new MlExtension.Service().kind(entry.kind());
        StepSource step = source(entry);
        Problems problems = step.problems();
        new FormCheck(problems).check(kind.schema(), step.field());
        TaskPlan plan = problems.attemptAgain(0, () -> kind.plan(step)).orElse(TaskPlan.BROKEN);
        if (problems.count() > 0) throw entry.refusal(problems.shown());
        return plan;
    }

    private static StepSource source(FlowEntry entry) {
        YamlNode node = entry.parse();
        var reader = new WorkflowReader(
                FileSet.stored(Map.of(), Map.of()), new ProgramLoader(Service.class.getClassLoader()));
        var file = new FileContext(reader, Path.of(entry.kind()), node, Map.of(), Map.of());
        MlExtension.useProject(file, new PythonProject(entry.source()));
        VisibleNames names = VisibleNames.root(FileZone.NONE, Set.of());
        entry.inputs().keySet().forEach(input -> names.declare(String.valueOf(input), Shape.ANY));
        var values = new ValueReader(reader.problems(), names, false);
        return new StepSource(entry.name(), node, node.fields().getFirst(), List.of(), values, file);
    }
}
