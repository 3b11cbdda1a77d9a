package io.mobula.workflow.file;

import io.mobula.workflow.GraphTask;
import io.mobula.workflow.Signal;
import io.mobula.workflow.file.body.ValueType;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.math.BigDecimal;
import java.net.URL;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads a step {@code signal}. */
record SignalReader(ValueReader values) {
    Step read(YamlNode node, StepOptions options) {
        if (!node.isMapping()) {
            Signal<?> signal = node.checked(() -> Signal.of(values.fixed(node), Object.class));
            return new Step(Shape.ANY, outs -> options.task(outs).signal(signal));
        }
        Problems problems = values.problems();
        problems.allow(node, List.of("name", "type", "question", "at-most"));
        ValueType type = problems.read(node, "type", word -> word.constant(ValueType.class))
                .orElse(ValueType.ANY);
        Class<?> payload = switch (type) {
            case TEXT -> String.class;
            case INTEGER -> Long.class;
            case NUMBER -> BigDecimal.class;
            case BOOLEAN -> Boolean.class;
            case LIST -> List.class;
            case OBJECT -> Map.class;
            case ANY -> Object.class;
            case DATE, TIME, URL -> throw node.get("type").mistake("a signal cannot have this type. Use text");
        };
        String name = problems.read(node, "name", values::fixed).orElse(options.name());
        Signal<?> signal = node.checked(() -> Signal.of(name, payload));
        Optional<Duration> atMost = problems.read(node, "at-most", YamlNode::duration);

        Optional<Expression> question = node.find("question")
                .map(text -> new Expression.Text(List.of(values.withoutJoin().text(text))));
        Function<Outs, GraphTask> task = outs -> question.isEmpty()
                ? options.task(outs)
                : options.task(outs).question(GroupReader.untyped(outs.value(question.get())));
        if (atMost.isEmpty())
            return new Step(type.shape(), outs -> task.apply(outs).signal(signal));
        // The result is an Optional, which a map cannot take for its list.
        return new Step(
                type == ValueType.LIST ? Shape.ANY : type.shape(),
                outs -> task.apply(outs).signal(signal, atMost.get()));
    }
}
