package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.Content;
import io.mobula.workflow.file.body.ValueType;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.reading.Slips;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/** Reads the expressions of a {@link StepKind} by its schema. The {@link FormCheck} reports unknown and missing keys. */
record SettingValues(FileContext file, ValueReader values) {
    Expression read(StepSetting setting, YamlNode node) {
        int before = file.problems().count();
        Expression value = switch (setting.form) {
            case SettingForm.Value one ->
                one.isLiteral() ? new Expression.Literal(one.read(node)) : value(one.type(), node);
            case SettingForm.Choice(List<String> words) -> new Expression.Literal(node.choice(words));
            case SettingForm.Either either -> read(either.of(node), node);
            case SettingForm.ListOf list ->
                new Expression.ListOf(list.items(node).stream()
                        .map(item -> read(list.item(), item))
                        .toList());
            case SettingForm.MapOf(StepSetting each) -> object(node.fields(), _ -> each);
            case SettingForm.Group group ->
                object(
                        group.keys().stream()
                                .flatMap(key -> node.field(key).stream())
                                .toList(),
                        group::part);
        };
        if (setting.isFixed && !ValueReader.isConstant(value) && file.problems().count() == before)
            throw node.mistake(
                    quote(setting.key) + " must be known before the run. It can use only \"vars\" that are constant");
        return value;
    }

    private Expression value(StepSetting.Type type, YamlNode node) {
        return switch (type) {
            case TEXT -> values.text(node);
            case TEXTS ->
                node.isSingle()
                        ? values.text(node)
                        : new Expression.ListOf(
                                node.items().stream().map(values::text).toList());
            case INTEGER, NUMBER, BOOLEAN, LIST, OBJECT -> typed(node, ValueType.valueOf(type.name()));
            case ANY -> values.data(node).expression();
            case SCALAR -> {
                if (!node.isSingle()) throw node.mistake("expected a single value");
                yield values.data(node).expression();
            }
            case SECRET -> new Expression.Literal(values.secret(node));
            case CODE ->
                new Expression.ListOf((node.isMapping() ? List.of(node) : node.items())
                        .stream().map(this::code).toList());
            case GROUP, DURATION, SIZE -> throw new IllegalStateException(type + " has no expressions");
        };
    }

    private Expression object(List<YamlNode.Field> given, Function<String, StepSetting> settings) {
        var fields = new TreeMap<String, Expression>();
        for (YamlNode.Field field : given) {
            String key = field.key().text();
            if (key.contains("${{")) file.problems().add(field.key().mistake("a key cannot have expressions"));
            file.problems().check(() -> fields.put(key, read(settings.apply(key), field.value())));
        }
        return new Expression.ObjectOf(List.copyOf(fields.keySet()), List.copyOf(fields.values()));
    }

    private Expression typed(YamlNode node, ValueType type) {
        int before = file.problems().count();
        Expression value = values.data(node, type.shape().kind()).expression();
        if (ValueReader.isConstant(value) && file.problems().count() == before) {
            var _ = node.checked(() -> type.convert(value.evaluate(Sources.NONE), "this"));
        }
        return value;
    }

    private Expression code(YamlNode node) {
        if (node.isMapping()) {
            node.allow(List.of("file"));
            return literalCode(node.get("file"), codeFile(node.get("file")));
        }
        if (!node.text().contains("${{")) return literalCode(node, node.text());
        Expression code = values.text(node);
        if (ValueReader.isConstant(code) || code.equals(ValueReader.UNKNOWN.expression())) return code;
        throw node.mistake(node.text().indexOf("${{"), "a value cannot be part of code. Pass it as a parameter");
    }

    private Expression literalCode(YamlNode place, String code) {
        new Slips(file.problems()).inCode(place, code);
        return new Expression.Literal(code);
    }

    /** A checkout on Windows gives the same text. */
    private String codeFile(YamlNode name) {
        Content bytes = Content.of(file.read(name, values.fixed(name)));
        if (!bytes.isText(UTF_8)) throw name.mistake("the file is not text in UTF-8");
        String code = bytes.text().replace("\r\n", "\n").replaceFirst("^\uFEFF", "");
        if (code.contains("${{"))
            throw name.mistake("a file with code cannot have expressions. Pass values as parameters");
        return code;
    }
}
