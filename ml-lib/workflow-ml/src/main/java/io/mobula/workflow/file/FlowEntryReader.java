package io.mobula.workflow.file;

import io.mobula.python.PythonProject;
import io.mobula.python.flow.FlowEntry;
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
import java.util.Set;

/** Reads a sweep or a training run of a Python workflow as the only step of a file. */
abstract class FlowEntryReader implements FlowEntry.Reader {
    /** Public only for the service loader. */
    public static final class Service extends FlowEntryReader {}

    @Override
    public FlowEntry.Plan read(FlowEntry entry) {
        RecipeKind kind = new MlExtension.Service().kind(entry.kind());
        StepSource step = source(entry);
        Problems problems = step.problems();
        new FormCheck(problems).check(kind.schema(), step.field());
        TaskPlan plan = problems.attemptAgain(0, () -> kind.plan(step)).orElse(TaskPlan.BROKEN);
        if (problems.count() > 0) throw entry.refusal(problems.shown());
        return new FlowEntry.Plan(
                () -> plan.recipe().body(entry.inputs()::get).call(),
                plan.leaderRetry().orElseThrow());
    }

    private static StepSource source(FlowEntry entry) {
        YamlNode node = entry.parse();
        var reader = new WorkflowReader(FileSet.stored(Map.of()), new ProgramLoader(Service.class.getClassLoader()));
        var file = new FileContext(reader, Path.of(entry.kind()), node, Map.of(), Map.of());
        MlExtension.useProject(file, new PythonProject(entry.source()));
        VisibleNames names = VisibleNames.root(FileZone.NONE, Set.of());
        entry.inputs().keySet().forEach(input -> names.declare(String.valueOf(input), Shape.ANY));
        var values = new ValueReader(reader.problems(), names, false);
        return new StepSource(entry.name(), node, node.fields().getFirst(), List.of(), values, file);
    }
}
