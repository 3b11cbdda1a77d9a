package io.mobula.workflow.file.reading;

import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.BlockEnd;
import io.mobula.workflow.Cause;
import io.mobula.workflow.RunStatus;
import io.mobula.workflow.file.expression.Builtin;
import io.mobula.workflow.file.expression.Data;
import io.mobula.workflow.file.expression.DatePattern;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Operator;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.yaml.Decimals;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds values that are valid, but would not do what their author has in mind. */
public record Slips(Problems problems) {
    private static final String OUR_NAME = "(?:input|steps|vars|run|cause|failure)\\.[\\p{L}_]";

    /** The placeholders of Jinja and Argo, those of Tekton, and ours with a sign too few. Go's, such as Docker's, pass. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?<![${])\\{\\{-? *+(?!(?:end|else|json|range|if|with|index|println|printf)\\b)[\\p{L}_][^{}\\n]{0,200}}}"
                    + "|\\{%-? *(?:if|for|set) [^{}\\n]{0,200}%}"
                    + "|\\$\\{ *+(?:" + OUR_NAME + "|item |item\\.)[^{}\\n]{0,200}}"
                    + "|\\$ +\\{\\{[^{}\\n]{0,200}}}"
                    + "|\\$\\((?:params|inputs|tasks)\\.[\\w.-]{1,200}\\)");

    private static final Pattern OUR_EXPRESSION =
            Pattern.compile("(?:" + OUR_NAME + "|item\\b|(?:date|shift|time|number|length)\\().*");

    private static final List<Operator> ORDERING =
            List.of(Operator.LESS, Operator.AT_MOST, Operator.MORE, Operator.AT_LEAST);

    /** The fields that have one of a few words. */
    private static final Map<String, List<String>> CHOICES = Map.of(
            "outcome.state", YamlNode.words(BlockEnd.State.class),
            "cause.state",
                    Stream.concat(YamlNode.words(RunStatus.State.class).stream(), Stream.of("not started"))
                            .toList(),
            "cause.kind", YamlNode.words(Cause.Kind.class));

    /** Our expressions for Airflow's best-known variables. */
    private static final Map<String, String> AIRFLOW = Map.of(
            "ds",
            "date(run.scheduled, 'yyyy-MM-dd')",
            "ds_nodash",
            "date(run.scheduled, 'yyyyMMdd')",
            "ts",
            "run.scheduled",
            "logical_date",
            "run.scheduled",
            "data_interval_start",
            "run.interval.start",
            "data_interval_end",
            "run.interval.end",
            "run_id",
            "run.id");

    /** Checks a text with the expression that was read from it. */
    void inText(YamlNode node, Expression value) {
        for (Matcher found = PLACEHOLDER.matcher(node.text()); found.find(); )
            problems.warn(node.mistake(found.start(), quote(found.group()) + " stays text. " + advice(found.group())));
        inExpression(node, value, Optional.empty());
        if (value instanceof Expression.Text) value.parts().forEach(part -> refuseNull(node, part));
    }

    /** Checks code, which can have no expressions. */
    public void inCode(YamlNode place, String code) {
        for (Matcher found = PLACEHOLDER.matcher(code); found.find(); )
            problems.warn(place.mistake(quote(found.group())
                    + " stays text in this code. Pass the value as a parameter, in SQL as :name with \"with\""));
    }

    private static String advice(String placeholder) {
        String inner = placeholder.replaceAll("^[${ ]+|[} ]+$", "");
        if (AIRFLOW.containsKey(inner) || OUR_EXPRESSION.matcher(inner).matches())
            return "Write ${{ " + AIRFLOW.getOrDefault(inner, inner) + " }}";
        return "An expression has the form ${{ input.day }}. If the text is meant, write its first sign as ${{ '"
                + placeholder.charAt(0) + "' }}";
    }

    /** @param around the operator that has this value as an operand */
    private void inExpression(YamlNode node, Expression value, Optional<Operator> around) {
        if (value instanceof Expression.Call(Builtin function, List<Expression> parts) && function == Builtin.DATE) {
            var pattern = new DatePattern(parts.get(1).text(Sources.NONE));
            // The pattern of a variable is reported where the variable is defined.
            int index = node.text().indexOf(pattern.text());
            pattern.slip().filter(_ -> index >= 0).ifPresent(slip -> {
                Mistake mistake = node.mistake(index, slip.problem());
                if (slip.isCertain()) problems.addUnlessStored(mistake);
                else problems.warn(mistake);
            });
        }
        if (value instanceof Expression.Operation(Operator operator, List<Expression> parts)
                && ORDERING.contains(operator)) inOrdering(node, parts);
        if (value instanceof Expression.Operation(Operator operator, List<Expression> parts)
                && (operator == Operator.EQUAL || operator == Operator.UNEQUAL)) {
            // As in `state == 'error' or state == 'failed'`, where the other operand decides.
            boolean isSpare = around.equals(Optional.of(operator == Operator.EQUAL ? Operator.OR : Operator.AND));
            unknownWord(node, parts.get(0), parts.get(1))
                    .or(() -> unknownWord(node, parts.get(1), parts.get(0)))
                    .ifPresent(isSpare ? problems::warn : problems::addUnlessStored);
        }
        Optional<Operator> own =
                value instanceof Expression.Operation operation ? Optional.of(operation.operator()) : Optional.empty();
        value.parts().forEach(part -> inExpression(node, part, own));
    }

    private static Optional<Mistake> unknownWord(YamlNode node, Expression field, Expression other) {
        List<String> choices = CHOICES.get(field.title());
        if (choices != null
                && other instanceof Expression.Literal(String word)
                && !word.isEmpty()
                && !choices.contains(word))
            return Optional.of(node.mistake(
                    field.title() + " is never " + quote(word) + ". Its values are " + String.join(", ", choices)));
        return Optional.empty();
    }

    /** The texts of {@code date} pass, because their digits have a fixed width. */
    private void inOrdering(YamlNode node, List<Expression> operands) {
        if (operands.stream().anyMatch(Expression.Call.class::isInstance)) return;
        if (operands.stream()
                .anyMatch(part -> part instanceof Expression.Literal(String text)
                        && Decimals.parse(text).isPresent()))
            problems.warn(
                    node.mistake(
                            "texts are ordered by their characters, and the step fails for '10' < '9'. If these are numbers, convert both with number(…)"));
    }

    /** For a value that becomes text. */
    void refuseNull(YamlNode node, Expression value) {
        if (value instanceof Expression.NullVariable(String name))
            problems.addUnlessStored(node.mistake(
                    name + " has no value, where a text is needed. Give it one in \"vars\"; \"\" is the empty text"));
    }

    /** For a number whose spelling is lost. */
    void inNumber(YamlNode node, Number number) {
        if (node.text().matches("\\+.*|\\d+e\\d{3,}|(?=.{7})\\d+e\\d+|.*\\."))
            problems.warn(node.mistake(node.text() + " is read as a number, and would be written as "
                    + Data.text(number) + ". Put it in quotation marks if it is a text, such as an option or an id"));
    }

    /** For an input or a component that is a text. */
    void inTextArgument(YamlNode node) {
        if (node.isSingle() && node.typed() == null && !node.text().isEmpty())
            problems.warn(node.mistake("this is passed as the text " + quote(node.text())
                    + ". Write ${{ null }} for no value, or else use quotation marks"));
    }

    /** For a text without quotation marks. */
    void inPlainText(YamlNode node) {
        if (node.text().matches("0x\\p{XDigit}+|0o[0-7]+|[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)"))
            problems.warn(node.mistake(
                    quote(node.text()) + " is read as a text. Write a decimal number, or put it in quotation marks"));
    }
}
