package io.mobula.workflow.file;

import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.body.ValueType;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads the declaration of one input: its type alone, or a mapping. */
record InputReader(Problems problems) {
    private static final List<String> KEYS = List.of("type", "items", "choices", "default", "description");

    InputField read(String name, YamlNode node) {
        if (!node.isMapping())
            return new InputField(name, node.constant(ValueType.class), ValueType.ANY, List.of(), true, null);
        problems.allow(node, KEYS);
        ValueType type = node.get("type").constant(ValueType.class);
        if (node.has("items") && type != ValueType.LIST) throw node.get("items").mistake("only a list has items");
        ValueType items =
                node.find("items").map(word -> word.constant(ValueType.class)).orElse(ValueType.ANY);
        ValueType single = type == ValueType.LIST ? items : type;
        var choices = new ArrayList<Object>();
        problems.eachItem(
                node,
                "choices",
                choice -> choices.add(choice.checked(() -> single.convert(constant(choice, single), "a choice"))));
        Optional<YamlNode> given = node.find("default");
        String description = node.find("description").map(YamlNode::text).orElse("");
        var required = new InputField(name, type, items, List.copyOf(choices), true, null, description);
        if (given.isEmpty()) return required;
        YamlNode value = given.get();
        Object fallback = type == ValueType.LIST && !value.isSingle()
                ? value.items().stream().map(item -> constant(item, items)).toList()
                : constant(value, type);
        if (fallback != null) problems.check(() -> value.checked(() -> required.convert(fallback)));
        return new InputField(name, type, items, required.choices(), false, fallback, description);
    }

    /** For a text, {@code 1.10} and {@code true} stay as they are written. */
    private static @Nullable Object constant(YamlNode node, ValueType type) {
        if (node.isSingle() && node.text().contains("${{"))
            throw node.mistake(
                    "a default cannot have expressions. Write \"default: null\", and a variable with ?? in \"vars\"");
        if (type == ValueType.TEXT && node.isSingle() && node.typed() != null) return node.text();
        return sorted(node.data());
    }

    /** The order of keys must not reach a value. */
    private static @Nullable Object sorted(@Nullable Object data) {
        if (data instanceof List<?> items)
            return items.stream().map(InputReader::sorted).toList();
        if (!(data instanceof Map<?, ?> fields)) return data;
        var all = new TreeMap<String, @Nullable Object>();
        fields.forEach((key, value) -> all.put((String) key, sorted(value)));
        return all;
    }

    static Shape shape(InputField field) {
        return field.type() == ValueType.LIST
                ? Shape.listOf(field.items().shape())
                : field.type().shape();
    }
}
