package io.mobula.workflow.file;

import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.expression.Builtin;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the {@code input} that a step or a trigger gives to a workflow, and checks it against these fields. */
record InputArguments(ValueReader values, List<InputField> fields) {
    /** @param owner where a missing input is reported if none is given */
    Checked read(Optional<YamlNode> given, YamlNode owner) {
        Problems problems = values.problems();
        given.ifPresent(node ->
                problems.allow(node, fields.stream().map(InputField::name).toList()));
        var arguments = new TreeMap<String, Checked>();
        for (InputField field : fields) {
            Optional<YamlNode> node = given.flatMap(all -> all.find(field.name()));
            if (node.isPresent()) problems.check(() -> arguments.put(field.name(), argument(field, node.get())));
            else if (field.isRequired())
                problems.add(given.orElse(owner)
                        .mistake("the workflow needs the input \"" + field.name() + "\". Add it under \"input\""));
        }
        return arguments.isEmpty() ? Checked.literal(null) : ValueReader.object(arguments);
    }

    private Checked argument(InputField field, YamlNode node) {
        Shape.Kind kind = field.type().shape().kind();
        boolean isText = kind == Shape.Kind.TEXT || kind == Shape.Kind.TIME;
        Checked given = isText ? values.textArgument(node) : values.data(node, kind);
        Checked value = kind == Shape.Kind.TIME ? Builtin.shiftedAsTime(given) : given;
        if ((isText || value.shape().mayBe(kind)) && ValueReader.isConstant(value.expression())) {
            Object constant = node.checked(() -> value.expression().evaluate(Sources.NONE));
            var _ = node.checked(() -> field.valueIn(Collections.singletonMap(field.name(), constant)));
        }
        return value;
    }
}
