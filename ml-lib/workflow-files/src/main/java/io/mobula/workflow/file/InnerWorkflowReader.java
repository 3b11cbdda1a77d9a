package io.mobula.workflow.file;

import io.mobula.python.flow.PythonFlow;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.file.body.InputCheck;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlText;
import java.util.List;
import java.util.Optional;

/** Reads a step {@code workflow}, which names another file or a Python function. */
record InnerWorkflowReader(FileContext file, ValueReader values) {
    Step read(YamlNode step, StepOptions options) {
        YamlNode node = step.get("workflow");
        String name = values.fixed(node);
        if (PythonDefinition.isTarget(name)) return python(step, options);
        byte[] bytes = file.read(node, name, YamlText.MOST_MIB);
        Optional<WorkflowReader.Inner> found = file.reader()
                .inner(node, file.resolve(node, name), bytes, values.names().zone());
        if (found.isEmpty()) return Step.BROKEN;
        Checked input = new InputArguments(values, found.get().model().input().fields()).read(step.find("input"), node);
        Workflow<Object, Object> inner = found.get().workflow();
        return new Step(
                found.get().model().steps().shape(),
                outs -> options.task(outs).workflow(inner, GroupReader.untyped(outs.value(input.expression()))));
    }

    /** The function checks its input when the step begins. */
    private Step python(YamlNode step, StepOptions options) {
        YamlNode node = step.get("workflow");
        var flow = new PythonFlow(file.python(node).source(), file.pythonTarget(node));
        Workflow<Object, Object> inner = node.checked(new PythonDefinition(flow, new InputCheck(List.of()))::workflow);
        Expression input = step.find("input")
                .map(given -> ValueReader.forPython(values.data(given, Shape.Kind.OBJECT), given))
                .orElse(Checked.literal(null).expression());
        return new Step(Shape.ANY, outs -> options.task(outs).workflow(inner, GroupReader.untyped(outs.value(input))));
    }
}
