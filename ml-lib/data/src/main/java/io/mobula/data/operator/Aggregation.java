package io.mobula.data.operator;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Divides a {@code GROUP BY} into a query on each shard, and queries on buckets that hold whole groups.
 *
 * <p>If it can, each shard exports the states of DuckDB's aggregates, and the buckets combine them. Otherwise the rows
 * themselves go to the buckets. For example, the states of {@code count(DISTINCT x)} would count a value once for each
 * shard.
 */
record Aggregation(Schema output, Query whole, Query onShard, List<Query> onBucket) {
    /** Aggregates whose states are small, and give the same result in any order. */
    private static final Set<String> COMBINABLE = Set.of(
            "count",
            "count_star",
            "count_if",
            "sum",
            "avg",
            "mean",
            "min",
            "max",
            "bool_and",
            "bool_or",
            "bit_and",
            "bit_or",
            "bit_xor",
            "stddev",
            "stddev_samp",
            "stddev_pop",
            "variance",
            "var_samp",
            "var_pop",
            "covar_pop",
            "covar_samp",
            "corr");

    static Aggregation of(Session session, Schema input, List<String> keys, List<String> texts) {
        List<Expression> expressions =
                texts.stream().map(text -> Expression.parse(session, text)).toList();
        expressions.forEach(Expression::requireColumn);
        // Without keys, the empty grouping set makes one row, and refuses columns outside of aggregates.
        String groupBy = "GROUP BY " + (keys.isEmpty() ? "()" : Sql.names(keys));
        var whole = new Query(list(keys, texts.stream().map(text -> text + "\n").toList()), groupBy);
        Schema output = whole.schema(session, input);
        if (output.columns().size() != keys.size() + texts.size()) {
            throw Expression.refuse(String.join(", ", texts), "must give one column for each argument");
        }
        return withStates(session, input, keys, expressions, whole, output)
                .orElseGet(() -> new Aggregation(output, whole, usedColumns(input, keys, expressions), List.of(whole)));
    }

    private static Optional<Aggregation> withStates(
            Session session,
            Schema input,
            List<String> keys,
            List<Expression> expressions,
            Query whole,
            Schema output) {
        var states = new ArrayList<String>();
        var combined = new ArrayList<String>();
        var results = new ArrayList<String>();
        for (Expression expression : expressions) {
            ObjectNode tree = expression.tree().deepCopy();
            for (ObjectNode call : Expression.nodes(tree, "FUNCTION")) {
                if (!isCombinable(call)) continue;
                String state = Sql.unusedName(input, "state" + states.size());
                states.add(Expression.sql(session, call.put("export_state", true)) + " AS " + state);
                combined.add("finalize(combine_aggr(" + state + ")) AS " + state);
                call.removeAll().setAll(Expression.parse(session, state).tree());
            }
            results.add(Expression.sql(session, tree));
        }
        try {
            var onShard = new Query(list(keys, states), whole.clauses());
            var combine = new Query(list(keys, combined), whole.clauses());
            // The name of a state's type lacks its aggregate, so only the query itself can stand for the states.
            Schema values = session.describe(combine.query(new Relation(onShard.query(Relation.empty(input)), input)));
            var named = new ArrayList<String>();
            for (String result : results) {
                // An aggregate that is left would see the combined rows instead of the input.
                if (Expression.errorOnOneRow(session, result, values).isPresent()) return Optional.empty();
                named.add(result + " AS " + Sql.name(output.names().get(keys.size() + named.size())));
            }
            var finish = new Query(list(keys, named), "");
            return finish.schema(session, values).equals(output)
                    ? Optional.of(new Aggregation(output, whole, onShard, List.of(combine, finish)))
                    : Optional.empty();
        } catch (TableException noStateForThisType) {
            return Optional.empty();
        }
    }

    private static boolean isCombinable(ObjectNode call) {
        return COMBINABLE.contains(call.path("function_name").asString().toLowerCase(Locale.ROOT))
                && !call.path("distinct").asBoolean()
                && call.at("/order_bys/orders").isEmpty();
    }

    private static Query usedColumns(Schema input, List<String> keys, List<Expression> expressions) {
        var used = new LinkedHashSet<>(keys);
        for (Expression expression : expressions) {
            for (ObjectNode reference : Expression.nodes(expression.tree(), "COLUMN_REF")) {
                reference
                        .path("column_names")
                        .forEach(name -> input.find(name.asString()).ifPresent(column -> used.add(column.name())));
            }
            // In delay.abs(), the parser takes the column for the schema of the function.
            for (ObjectNode call : Expression.nodes(expression.tree(), "FUNCTION")) {
                if (!call.path("schema").asString("").isEmpty()) used.addAll(input.names());
            }
        }
        return new Query(Sql.names(used.isEmpty() ? input.names().subList(0, 1) : used), "");
    }

    private static String list(List<String> keys, List<String> expressions) {
        return String.join(
                ", ",
                Stream.concat(keys.stream().map(Sql::name), expressions.stream())
                        .toList());
    }
}
