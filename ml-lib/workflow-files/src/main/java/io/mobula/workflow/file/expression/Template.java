package io.mobula.workflow.file.expression;

import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.expression.Expression.Text;
import io.mobula.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;

/** Reads a text with expressions in <code>${{ }}</code>. A further dollar sign before the braces makes them text. */
public final class Template {
    private static final String OPEN = "${{";

    private final List<Expression> parts = new ArrayList<>();

    /** The fixed text since the last part. Neighbouring literals become one. */
    private final StringBuilder fixed = new StringBuilder();

    private Template() {}

    /** A text that is exactly one expression has the value of that expression, with its type. */
    public static Checked parse(YamlNode node, Names names) {
        String text = node.text();
        var template = new Template();
        int next = 0;
        for (int open = text.indexOf(OPEN); open >= 0; open = text.indexOf(OPEN, next)) {
            boolean isEscaped = open > next && text.charAt(open - 1) == '$';
            template.fixed.append(text, next, open).append(isEscaped ? "{{" : "");
            next = open + OPEN.length();
            if (isEscaped) continue;
            var parser = new ExpressionParser(node, next, names);
            Checked inner = parser.parse();
            next = parser.end();
            // A step may repeat for each item of a whole list, and read its files.
            if (inner.shape().kind() != Shape.Kind.LIST) requireText(node, inner);
            if (open == 0 && next == text.length()) return inner;
            requireText(node, inner);
            parts(inner.expression()).forEach(template::add);
        }
        template.fixed.append(text, next, text.length());
        if (template.parts.isEmpty()) return Checked.literal(template.fixed.toString());
        template.endFixed();
        return new Checked(new Text(List.copyOf(template.parts)), Shape.TEXT);
    }

    /** Refuses a value whose text would always be empty. */
    public static void requireText(YamlNode node, Checked value) {
        if (value.shape().lacksText())
            throw node.mistake(
                    value.expression().title()
                            + " has no text, because the output of an entry point goes only to the log. Read a file of its \"outputs\", or name the program in \"command\"");
    }

    /** The pieces of a text. Those that the author has written out are literals. */
    public static List<Expression> parts(Expression text) {
        return text instanceof Text ? text.parts() : List.of(text);
    }

    private void add(Expression part) {
        if (part instanceof Literal literal && literal.value() != null) {
            fixed.append(Data.text(literal.value()));
        } else if (part instanceof Expression.SpelledNumber number) {
            fixed.append(number.spelling());
        } else {
            endFixed();
            parts.add(part);
        }
    }

    private void endFixed() {
        if (!fixed.isEmpty()) parts.add(new Literal(fixed.toString()));
        fixed.setLength(0);
    }
}
