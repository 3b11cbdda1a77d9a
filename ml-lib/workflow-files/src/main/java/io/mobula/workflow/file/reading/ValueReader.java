package io.mobula.workflow.file.reading;

import io.mobula.workflow.file.expression.Builtin;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.ExpressionParser;
import io.mobula.workflow.file.expression.Operator;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.file.expression.Template;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Reads values that may contain expressions. A wrong one is reported and replaced by {@link #UNKNOWN}.
 *
 * @param hasJoin whether the values are read even if a step that they name has no result
 */
public record ValueReader(Problems problems, VisibleNames names, boolean hasJoin) {
    /** Fits every use and is no constant, so it causes no further messages. */
    public static final Checked UNKNOWN = Checked.read("?", Shape.ANY);

    /** A number that is written into a text by its value. Others, such as {@code +1} and {@code .5}, keep their spelling. */
    private static final Pattern USUAL_NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,2})?");

    /** For values that are computed between steps, which happens only if all their steps have succeeded. */
    public ValueReader withoutJoin() {
        return new ValueReader(problems, names, false);
    }

    /** A single value that is text unless it is exactly one expression. */
    public Checked template(YamlNode node) {
        return problems.attempt(() -> parse(node)).orElse(UNKNOWN);
    }

    private Checked parse(YamlNode node) {
        Checked value = Template.parse(node, names);
        Expression expression = value.expression();
        if (isConstant(expression)) {
            var _ = node.checked(() -> expression.evaluate(Sources.NONE));
        }
        slips().inText(node, expression);
        Optional<String> open = hasJoin ? Optional.empty() : expectedWithoutResult(expression);
        if (open.isPresent())
            throw node.mistake("this value is computed only if " + open.get() + " has succeeded. Read it in a step"
                    + " with a \"join\" such as none-failed or all-done, for example in a step \"value\"");
        return value;
    }

    /** A step for which the expression provides that it fails or is skipped. */
    private Optional<String> expectedWithoutResult(Expression expression) {
        Optional<String> own = switch (expression) {
            case Expression.Call(Builtin function, List<Expression> arguments)
            when List.of(Builtin.SUCCEEDED, Builtin.FAILED, Builtin.SKIPPED).contains(function) ->
                Optional.of(arguments.getFirst().title());
            case Expression.Operation(Operator operator, List<Expression> operands)
            when operator == Operator.FALLBACK
                    && operands.getFirst() instanceof Expression.Read(String step)
                    && names.isConditional(step) -> Optional.of(step);
            default -> Optional.empty();
        };
        return own.or(() -> expression.parts().stream()
                .flatMap(part -> expectedWithoutResult(part).stream())
                .findFirst());
    }

    public static boolean isConstant(Expression expression) {
        return Expression.reads(List.of(expression)).isEmpty();
    }

    /** A text that must be known before the run. Throws {@link Mistake}. */
    public String fixed(YamlNode node) {
        Expression text = parse(node).expression();
        if (isConstant(text)) return node.checked(() -> text.text(Sources.NONE));
        throw node.mistake("this value must be known before the run. It can use only \"vars\" that are constant");
    }

    /** A condition that must be known before the run. Throws {@link Mistake}. */
    public boolean fixedFlag(YamlNode node) {
        if (!node.text().contains("${{")) return node.flag();
        return switch (fixed(node)) {
            case "true" -> true;
            case "false" -> false;
            default ->
                throw node.mistake("expected true or false. Compare the value, as in ${{ vars.stage == 'prod' }}");
        };
    }

    /** Any value of YAML, with expressions in its texts. */
    public Checked data(YamlNode node) {
        if (node.isSingle()) return single(node);
        if (node.isMapping()) {
            var fields = new TreeMap<String, Checked>();
            for (YamlNode.Field field : node.fields()) {
                if (field.key().text().contains("${{"))
                    problems.add(field.key().mistake("a key cannot have expressions"));
                fields.put(field.key().text(), data(field.value()));
            }
            return object(fields);
        }
        List<Checked> items = node.items().stream().map(this::data).toList();
        return new Checked(
                new Expression.ListOf(items.stream().map(Checked::expression).toList()),
                Shape.listOf(
                        items.stream().map(Checked::shape).reduce(Shape::or).orElse(Shape.ANY)));
    }

    private Checked single(YamlNode node) {
        Object value = node.typed();
        if (value instanceof Number number) slips().inNumber(node, number);
        if (!(value instanceof String)) return Checked.literal(value);
        if (node.isPlain()) slips().inPlainText(node);
        return template(node);
    }

    /** The value of an entry of {@code vars}. */
    public Checked variable(String name, YamlNode node) {
        if (node.isSingle() && node.typed() == null)
            return new Checked(new Expression.NullVariable("vars." + name), Shape.ANY);
        if (node.isSingle()
                && node.typed() instanceof Number number
                && !USUAL_NUMBER.matcher(node.text()).matches())
            return new Checked(new Expression.SpelledNumber(number, node.text()), Shape.NUMBER);
        return data(node);
    }

    /** A single value that becomes text in any case. */
    public Expression text(YamlNode node) {
        Checked value = template(node);
        problems.check(() -> Template.requireText(node, value));
        Expression text = value.expression();
        slips().refuseNull(node, text);
        return text;
    }

    /** A time or a date. Throws {@link Mistake} for a constant that is neither. */
    public Expression time(YamlNode node) {
        Expression time = text(node);
        if (isConstant(time)) {
            var _ = node.checked(() -> names.zone().time(time.evaluate(Sources.NONE)));
        }
        return time;
    }

    /** A single value for an input or a component that is a text. */
    public Checked textArgument(YamlNode node) {
        slips().inTextArgument(node);
        return template(node);
    }

    private Slips slips() {
        return new Slips(problems);
    }

    /** Like {@link #data(YamlNode)}, for a value that must be of this kind. */
    public Checked data(YamlNode node, Shape.Kind kind) {
        Checked value = data(node);
        problems.check(() -> node.checked(() -> {
            value.shape()
                    .require(
                            kind,
                            value.expression() instanceof Expression.Literal
                                    ? "this"
                                    : value.expression().title());
            return kind;
        }));
        return value;
    }

    /** @param fields sorted by their keys */
    public static Checked object(Map<String, Checked> fields) {
        var shapes = new TreeMap<String, Shape>();
        fields.forEach((key, value) -> shapes.put(key, value.shape()));
        return new Checked(
                new Expression.ObjectOf(
                        List.copyOf(fields.keySet()),
                        fields.values().stream().map(Checked::expression).toList()),
                Shape.object(shapes));
    }

    /** The name of a step, an input or a variable. Throws {@link Mistake}. */
    public static String name(YamlNode node) {
        if (ExpressionParser.NAME.matcher(node.text()).matches()) return node.text();
        throw node.mistake(Mistake.quote(node.text())
                + " cannot be a name. Use up to 100 letters, digits, '-' and '_', and begin with a letter");
    }

    /** The name of the secret for each key under {@code secrets}. */
    public Map<String, String> secrets(YamlNode owner, Function<YamlNode, String> key) {
        var secrets = new TreeMap<String, String>();
        Optional<YamlNode> unnamed = owner.find("secrets").filter(node -> !node.isMapping());
        if (unnamed.isPresent()) {
            problems.add(
                    unnamed.get().mistake("expected a secret for each variable or header, as in {TOKEN: shop-token}"));
            return secrets;
        }
        problems.eachField(owner, "secrets", field -> {
            String name = fixed(field.value());
            secrets.put(key.apply(field.key()), name);
            problems.needSecret(name, field.value());
        });
        return secrets;
    }

    /** The name of a secret. The mistake leaves the text out, because it may be the secret itself. */
    public String secret(YamlNode node) {
        String name = fixed(node);
        if (!name.matches("[\\w.-]{1,128}"))
            throw node.mistake(
                    "expected the name of a secret, not its value. Store the value with `mobula secret set NAME`");
        problems.needSecret(name, node);
        return name;
    }
}
