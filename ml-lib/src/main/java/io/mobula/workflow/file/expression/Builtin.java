package io.mobula.workflow.file.expression;

import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.expression.Expression.Read;
import io.mobula.workflow.file.expression.Shape.Kind;
import io.mobula.yaml.YamlNode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The functions of expressions. */
public enum Builtin {
    DATE(Shape.TEXT, "date(run.scheduled, 'yyyy-MM-dd')"),
    SHIFT(Shape.TIME, "shift(run.scheduled, '-1d')"),
    LENGTH(Shape.NUMBER, "length(steps.list.lines)"),
    NUMBER(Shape.NUMBER, "number(steps.count)"),
    CONTAINS(Shape.BOOLEAN, "contains(input.regions, 'eu')"),
    SUCCEEDED(Shape.BOOLEAN, "succeeded(steps.load)"),
    FAILED(Shape.BOOLEAN, "failed(steps.load)"),
    SKIPPED(Shape.BOOLEAN, "skipped(steps.load)");

    private static final String NUMBER_TEXT = "[-+]?\\d{1,100}(\\.\\d{1,100})?([eE][-+]?\\d{1,2})?";

    @SuppressWarnings("ImmutableEnumChecker") // these shapes have no fields
    private final Shape result;

    private final String example;

    Builtin(Shape result, String example) {
        this.result = result;
        this.example = example;
    }

    /**
     * Throws {@link IllegalArgumentException} if the arguments cannot fit.
     *
     * @param zone the zone of dates that name none
     */
    Checked check(List<Checked> arguments, ZoneId zone) {
        var parts = new ArrayList<>(arguments.stream().map(Checked::expression).toList());
        boolean fits = switch (this) {
            case DATE, SHIFT -> {
                if (parts.size() == 2) parts.add(new Literal(zone.getId()));
                yield parts.size() == 3 && isTime(arguments.getFirst()) && hasTimeConstants(parts);
            }
            case LENGTH, NUMBER -> parts.size() == 1;
            case CONTAINS -> parts.size() == 2;
            case SUCCEEDED, FAILED, SKIPPED ->
                parts.size() == 1 && parts.getFirst() instanceof Read(String name) && name.startsWith("steps.");
        };
        if (!fits) throw new IllegalArgumentException(YamlNode.word(this) + " has other arguments, as in " + example);
        return new Checked(new Expression.Call(this, List.copyOf(parts)), result);
    }

    private static boolean isTime(Checked value) {
        return value.shape().mayBe(Kind.TIME) || value.shape().mayBe(Kind.TEXT);
    }

    /** Tries the pattern or the distance, and the zone, on some time. */
    private boolean hasTimeConstants(List<Expression> parts) {
        if (!(parts.get(1) instanceof Literal(String _) && parts.get(2) instanceof Literal(String _))) return false;
        var _ = apply(List.of(new Literal(Instant.EPOCH), parts.get(1), parts.get(2)), Sources.NONE);
        return true;
    }

    Object apply(List<Expression> arguments, Sources sources) {
        Expression first = arguments.getFirst();
        return switch (this) {
            case DATE, SHIFT -> {
                ZoneId zone = Times.zone(arguments.get(2).text(sources));
                var time = Data.time(first.evaluate(sources), zone).atZone(zone);
                String how = arguments.get(1).text(sources);
                yield this == DATE ? Times.format(time, how) : Times.shift(time, how);
            }
            case LENGTH -> length(first.evaluate(sources), first.title());
            case NUMBER -> number(first.text(sources).strip(), first.title());
            case CONTAINS -> contains(first, arguments.get(1), sources);
            case SUCCEEDED, FAILED, SKIPPED -> sources.end(first.title()) == Sources.End.valueOf(name());
        };
    }

    private static int length(@Nullable Object value, String title) {
        return switch (Data.plain(value)) {
            case List<?> items -> items.size();
            case Map<?, ?> fields -> fields.size();
            case String text -> text.codePointCount(0, text.length());
            case null, default ->
                throw new IllegalArgumentException(title + " is " + Data.describe(value) + ", which has no length");
        };
    }

    private static BigDecimal number(String text, String title) {
        if (text.matches(NUMBER_TEXT)) return new BigDecimal(text);
        throw new IllegalArgumentException(title + " is " + Data.describe(text) + ", not a number");
    }

    private static boolean contains(Expression whole, Expression part, Sources sources) {
        Object wanted = part.evaluate(sources);
        return switch (Data.plain(whole.evaluate(sources))) {
            case List<?> items -> items.stream().anyMatch(item -> Operator.areEqual(item, wanted));
            case Map<?, ?> fields -> fields.containsKey(part.text(sources));
            case null, default -> whole.text(sources).contains(part.text(sources));
        };
    }
}
