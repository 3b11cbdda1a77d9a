package io.mobula.data.operator;

import io.mobula.data.plan.Job;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Session;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** Gives aggregates such as {@code last} the order of the table. DuckDB forgets it when it combines several blocks. */
final class RowOrder {
    private static final Pattern NEEDS_ORDER =
            Pattern.compile("(?i)first|last|any_value|arbitrary|list|array_agg|string_agg|group_concat|listagg");
    private static final int ROW_BITS = 40;

    private RowOrder() {}

    /** The expression with {@code ORDER BY place} in each such aggregate that has no order of its own. */
    static String ordered(Session session, String text, String place) {
        if (!NEEDS_ORDER.matcher(text).find()) return text;
        Expression expression = Expression.parse(session, text);
        boolean hasChanged = false;
        for (ObjectNode call : Expression.nodes(expression.tree(), "FUNCTION")) {
            if (!NEEDS_ORDER.matcher(call.path("function_name").asString()).matches()
                    || call.path("distinct").asBoolean()
                    || !call.at("/order_bys/orders").isEmpty()) continue;
            ObjectNode model =
                    Expression.parse(session, "first(1 ORDER BY " + place + ")").tree();
            call.set("order_bys", model.path("order_bys"));
            hasChanged = true;
        }
        return hasChanged ? expression.sqlWithAlias(session) : text;
    }

    /** Adds a column that grows from row to row. */
    static Stage numbered(Job job, Stage rows, String place) {
        return rows.thenEach(number(0, place).schema(job.session(), rows.schema()), shard -> number(shard, place));
    }

    private static Query number(long shard, String place) {
        return new Query("*, " + (shard << ROW_BITS) + " + row_number() OVER () AS " + place, "");
    }
}
