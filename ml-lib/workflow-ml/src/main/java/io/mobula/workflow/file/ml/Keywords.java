package io.mobula.workflow.file.ml;

import static io.mobula.workflow.file.StepSetting.Type.ANY;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.python.project.MappingKeys;
import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the values that a file gives to Python. As in Python, arguments and mappings keep their order. */
public final class Keywords {
    private Keywords() {}

    /** The key {@code with}. */
    static StepSetting setting(String description) {
        return StepSetting.of("with", ANY, description).map().optional();
    }

    /** The keyword arguments under {@code with}. */
    static Map<String, Expression> read(YamlNode owner, ValueReader values) {
        var arguments = new LinkedHashMap<String, Expression>();
        Problems problems = values.problems();
        for (YamlNode.Field field :
                problems.read(owner, "with", YamlNode::fields).orElse(List.of()))
            problems.check(
                    () -> arguments.put(argument(field.key()), ordered(values.data(field.value()), field.value())));
        return arguments;
    }

    private static String argument(YamlNode key) {
        if (key.text().matches("(?U)(?!\\d)\\w+")) return key.text();
        throw key.mistake(quote(key.text()) + " cannot be a name in Python. Use letters, digits and '_'");
    }

    /** Gives the objects in a result of {@link ValueReader#data(YamlNode)} the order of the node's keys. Throws {@link Mistake}. */
    public static Expression ordered(Checked data, YamlNode node) {
        MappingKeys.check(node);
        return inWrittenOrder(data.expression(), node);
    }

    private static Expression inWrittenOrder(Expression value, YamlNode node) {
        if (node.isSingle()) return value;
        var parts = new ArrayList<Expression>();
        if (value instanceof Expression.ObjectOf sorted) {
            var keys = new ArrayList<String>();
            for (YamlNode.Field field : node.fields()) {
                int index = Collections.binarySearch(sorted.keys(), field.key().text());
                keys.add(field.key().text());
                parts.add(inWrittenOrder(sorted.parts().get(index), field.value()));
            }
            return new Expression.DictOf(List.copyOf(keys), List.copyOf(parts));
        }
        for (YamlNode item : node.items())
            parts.add(inWrittenOrder(value.parts().get(parts.size()), item));
        return new Expression.ListOf(List.copyOf(parts));
    }
}
