package io.mobula.workflow.file.expression;

import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.expression.Expression.Text;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;

/** Reads a text with expressions in <code>${{ }}</code>. A further dollar sign before the braces makes them text. */
public final class Template {
    private static final String OPEN = "${{";

    private Template() {}

    /** A text that is exactly one expression has the value of that expression, with its type. */
    public static Checked parse(YamlNode node, Names names) {
        String text = node.text();
        var parts = new ArrayList<Expression>();
        int next = 0;
        for (int open = text.indexOf(OPEN); open >= 0; open = text.indexOf(OPEN, next)) {
            boolean isEscaped = open > next && text.charAt(open - 1) == '$';
            add(parts, new Literal(isEscaped ? text.substring(next, open) + "{{" : text.substring(next, open)));
            next = open + OPEN.length();
            if (isEscaped) continue;
            var parser = new ExpressionParser(node, next, names);
            Checked inner = parser.parse();
            next = parser.end();
            if (open == 0 && next == text.length()) return inner;
            for (Expression part : parts(inner.expression())) add(parts, part);
        }
        add(parts, new Literal(text.substring(next)));
        if (parts.isEmpty()) return Checked.literal("");
        boolean isFixed = parts.size() == 1 && parts.getFirst() instanceof Literal(String _);
        return new Checked(isFixed ? parts.getFirst() : new Text(List.copyOf(parts)), Shape.TEXT);
    }

    /** The pieces of a text. Those that the author has written out are literals. */
    public static List<Expression> parts(Expression text) {
        return text instanceof Text ? text.parts() : List.of(text);
    }

    /** Joins neighbouring literals. */
    private static void add(List<Expression> parts, Expression part) {
        if (!(part instanceof Literal(Object value) && value != null)) {
            parts.add(part);
            return;
        }
        String text = Data.text(value);
        if (!parts.isEmpty() && parts.getLast() instanceof Literal(String before))
            parts.set(parts.size() - 1, new Literal(before + text));
        else if (!text.isEmpty()) parts.add(new Literal(text));
    }
}
