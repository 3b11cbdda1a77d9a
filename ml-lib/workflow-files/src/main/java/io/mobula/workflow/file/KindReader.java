package io.mobula.workflow.file;

import static io.mobula.yaml.Mistake.quote;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.workflow.Content;
import io.mobula.workflow.file.body.KindRecipe;
import io.mobula.workflow.file.body.KindValues;
import io.mobula.workflow.file.body.ValueType;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads a step of a {@link StepKind} by the kind's schema. */
record KindReader(FileContext file, ValueReader values) {
    /** Ends the check of a kind at a value that only the run knows. */
    private static final class NotYetKnown extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static final Sources BEFORE_RUN = new Sources() {
        @Override
        public Object read(String name) {
            throw new NotYetKnown();
        }

        @Override
        public End end(String step) {
            throw new NotYetKnown();
        }
    };

    Step read(String key, YamlNode node, StepOptions options) {
        StepKind kind = file.reader().classes().kind(key);
        int before = file.problems().count();
        var settings = (Expression.ObjectOf) setting(kind.schema(), node);
        if (file.problems().count() > before) return Step.BROKEN;
        if (file.reader().files().isOnDisk()) check(kind, settings, node);
        Shape result = kind.resultFields().isEmpty()
                ? Shape.ANY
                : Shape.object(kind.resultFields().stream()
                        .distinct()
                        .collect(Collectors.toMap(field -> field, _ -> Shape.ANY)));
        return StepReader.task(
                options,
                node,
                new KindRecipe(kind.getClass(), node.checked(() -> StepKinds.codeHash(kind)), settings),
                result);
    }

    private void check(StepKind kind, Expression.ObjectOf settings, YamlNode node) {
        try {
            file.reader().classes().asContext(() -> kind.check(new KindValues(settings, BEFORE_RUN)));
        } catch (NotYetKnown _) {
            // Each attempt checks the rest.
        } catch (IllegalArgumentException refused) {
            throw node.mistake(String.valueOf(refused.getMessage()));
        } catch (RuntimeException | LinkageError broken) {
            throw node.mistake("the check of " + kind.getClass().getName() + " has thrown " + broken);
        }
    }

    private Expression setting(StepSetting setting, YamlNode node) {
        int before = file.problems().count();
        Expression value = switch (setting.type) {
            case TEXT -> values.text(node);
            case TEXTS ->
                node.isSingle()
                        ? values.text(node)
                        : new Expression.ListOf(
                                node.items().stream().map(values::text).toList());
            case INTEGER, NUMBER, BOOLEAN, LIST, OBJECT -> typed(node, ValueType.valueOf(setting.type.name()));
            case ANY -> values.data(node).expression();
            case SECRET -> new Expression.Literal(values.secret(node));
            case CODE ->
                new Expression.ListOf((node.isMapping() ? List.of(node) : node.items())
                        .stream().map(this::code).toList());
            case GROUP -> group(setting.parts, node);
        };
        if (setting.isFixed && !ValueReader.isConstant(value) && file.problems().count() == before)
            throw node.mistake(
                    quote(setting.key) + " must be known before the run. It can use only \"vars\" that are constant");
        return value;
    }

    private Expression typed(YamlNode node, ValueType type) {
        int before = file.problems().count();
        Expression value = values.data(node, type.shape().kind()).expression();
        if (ValueReader.isConstant(value) && file.problems().count() == before) {
            var _ = node.checked(() -> type.convert(value.evaluate(Sources.NONE), "this"));
        }
        return value;
    }

    private Expression group(List<StepSetting> parts, YamlNode node) {
        Problems problems = file.problems();
        problems.allow(node, parts.stream().map(part -> part.key).toList());
        var fields = new TreeMap<String, Expression>();
        for (StepSetting part : parts)
            if (part.isRequired || node.has(part.key))
                problems.check(() -> fields.put(part.key, setting(part, node.get(part.key))));
        return new Expression.ObjectOf(List.copyOf(fields.keySet()), List.copyOf(fields.values()));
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
        Content bytes = Content.of(file.read(name, values.fixed(name), FileSet.MOST_MIB));
        if (!bytes.isText(UTF_8)) throw name.mistake("the file is not text in UTF-8");
        String code = bytes.text().replace("\r\n", "\n").replaceFirst("^\uFEFF", "");
        if (code.contains("${{"))
            throw name.mistake("a file with code cannot have expressions. Pass values as parameters");
        return code;
    }
}
