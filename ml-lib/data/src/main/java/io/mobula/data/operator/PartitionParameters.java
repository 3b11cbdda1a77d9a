package io.mobula.data.operator;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.plan.Job;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.workflow.Partition;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Puts values in the place of {@code $partition}, {@code $partition_start} and {@code $partition_end}. In a comparison,
 * a time takes the form that fits the other side, and {@code x = $partition} is true for the whole period.
 */
record PartitionParameters(Session session, Schema input, Expression expression, Partition partition) {
    private static final String KEY = "partition";
    private static final String START = "partition_start";
    private static final String END = "partition_end";
    private static final String INSTANT = "TIMESTAMP WITH TIME ZONE";
    private static final String TEXT = "VARCHAR";
    private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);
    private static final DateTimeFormatter ZONED = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ssxxx", Locale.ROOT);

    static String bound(Job job, Schema input, String text) {
        Optional<Partition> partition = job.context().partition();
        if (partition.isEmpty() || !text.contains("$" + KEY)) return text;
        return new PartitionParameters(job.session(), input, Expression.parse(job.session(), text), partition.get())
                .bind();
    }

    private String bind() {
        ObjectNode tree = expression.tree();
        if (partition.isPeriod()) {
            Expression.nodes(tree, "OPERATOR").reversed().forEach(this::expandIn);
            for (ObjectNode comparison : Expression.nodes(tree, "COMPARISON").reversed()) {
                boolean isRight = !name(comparison.path("right")).isEmpty();
                JsonNode parameter = comparison.path(isRight ? "right" : "left");
                var other = (ObjectNode) comparison.path(isRight ? "left" : "right");
                if (name(parameter).equals(KEY)) bindEquality(comparison, other);
                else bindBound(parameter, other);
            }
            for (ObjectNode between : Expression.nodes(tree, "BETWEEN"))
                for (String side : List.of("lower", "upper"))
                    bindBound(between.path(side), (ObjectNode) between.path("input"));
        }
        for (ObjectNode parameter : Expression.nodes(tree, "PARAMETER")) {
            if (name(parameter).equals(KEY)) UserSql.replace(session, parameter, Sql.text(partition.key()));
            else if (isBound(parameter)) UserSql.replace(session, parameter, literal(time(parameter), INSTANT));
        }
        return expression.sqlWithAlias(session);
    }

    /** Writes {@code x IN ($partition, y)} as {@code x = $partition OR x = y}, so that the rules of comparisons apply. */
    private void expandIn(ObjectNode node) {
        String operator = node.path("type").asString("");
        List<JsonNode> children = node.path("children").valueStream().toList();
        if (!operator.matches("COMPARE_(NOT_)?IN")
                || children.stream().allMatch(child -> name(child).isEmpty())) return;
        String test = children.stream()
                .skip(1)
                .map(item -> sql(children.getFirst()) + " = " + sql(item))
                .collect(Collectors.joining(" OR "));
        UserSql.replace(session, node, operator.equals("COMPARE_IN") ? test : "NOT (" + test + ")");
    }

    private String sql(JsonNode node) {
        return "(" + Expression.sql(session, (ObjectNode) node) + ")";
    }

    private void bindEquality(ObjectNode comparison, ObjectNode other) {
        String operator = comparison.path("type").asString("");
        if (!operator.matches("COMPARE_((NOT)?EQUAL|(NOT_)?DISTINCT_FROM)")) return;
        String type = typeOf(other);
        if (type.equals("DATE") && isHour()) return; // the key stands for its date
        String value = sql(other);
        String test;
        if (type.equals(TEXT))
            test = value + " = " + Sql.text(partition.key()) + " OR coalesce("
                    + within("TRY_CAST(" + value + " AS TIMESTAMPTZ)", INSTANT) + ", false)";
        else if (type.matches("DATE|TIMESTAMP.*")) test = within(value, type);
        else return;
        if (operator.endsWith("DISTINCT_FROM")) test = "coalesce(" + test + ", false)";
        boolean isEqual = operator.matches("COMPARE_(EQUAL|NOT_DISTINCT_FROM)");
        UserSql.replace(session, comparison, isEqual ? test : "NOT (" + test + ")");
    }

    private boolean isHour() {
        return !partition.start().plusHours(2).isBefore(partition.end());
    }

    private String within(String value, String type) {
        return value + " >= " + literal(partition.start(), type) + " AND " + value + " < "
                + literal(partition.end(), type);
    }

    private void bindBound(JsonNode parameter, ObjectNode other) {
        if (!isBound(parameter)) return;
        String type = typeOf(other);
        if (type.equals(TEXT))
            throw Expression.refuse(
                    expression.text(),
                    "compares text with $" + name(parameter)
                            + ", which would go letter by letter. Cast the text to a time");
        UserSql.replace(session, (ObjectNode) parameter, literal(time(parameter), type));
    }

    /** A literal without a type takes that of the other side, whatever its precision is. A date would cut it. */
    private static String literal(ZonedDateTime time, String otherType) {
        if (otherType.equals("DATE")) return "TIMESTAMP " + Sql.text(LOCAL.format(time));
        return Sql.text((otherType.matches("TIMESTAMP(_[MN]?S)?") ? LOCAL : ZONED).format(time));
    }

    /** A side that cannot stand alone, as within a lambda, counts as an instant. The whole expression reports its mistakes. */
    private String typeOf(ObjectNode side) {
        try {
            return UserSql.typeOf(session, input, side);
        } catch (TableException _) {
            return INSTANT;
        }
    }

    private ZonedDateTime time(JsonNode bound) {
        return name(bound).equals(START) ? partition.start() : partition.end();
    }

    private static boolean isBound(JsonNode node) {
        return name(node).equals(START) || name(node).equals(END);
    }

    private static String name(JsonNode node) {
        return node.path("class").asString("").equals("PARAMETER")
                ? node.path("identifier").asString("")
                : "";
    }
}
