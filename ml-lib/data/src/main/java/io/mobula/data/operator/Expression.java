package io.mobula.data.operator;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.sql.KnownAnswers;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** One SQL expression of a user, as the tree that DuckDB's parser makes of it. */
record Expression(String text, ObjectNode tree) {
    private static final String QUERY = "/statements/0/node";

    /** The results of DuckDB's parser, and of its inverse. */
    private static final KnownAnswers<String> TRANSLATIONS = new KnownAnswers<>();

    /** The tree of {@code SELECT 1}, which nobody changes. */
    private static volatile @Nullable JsonNode plainStatement;

    /** Refuses text that is more than one expression, and expressions that would see only the rows of one shard. */
    static Expression parse(Session session, String text) {
        ObjectNode query = query(session, "SELECT ", text);
        JsonNode items = query.path("select_list");
        if (items.size() != 1
                || !sameBut("select_list", query, (ObjectNode)
                        plainStatement(session).at(QUERY))) {
            throw refuse(text, "is not a single expression");
        }
        return checked(text, items.get(0));
    }

    /** A term of {@code ORDER BY}, with its direction in the words of {@code create_sort_key}. */
    record Order(Expression expression, String direction) {}

    static Order parseOrder(Session session, String text) {
        ObjectNode query = query(session, "SELECT 1 ORDER BY ", text);
        JsonNode orders = query.at("/modifiers/0/orders");
        if (orders.size() != 1 || query.path("modifiers").size() != 1) {
            throw refuse(text, "is not a single expression with ASC or DESC");
        }
        JsonNode order = orders.get(0);
        Expression expression = checked(text, order.path("expression"));
        if (!expression.has("COLUMN_REF")) throw refuse(text, "names no column");
        return new Order(
                expression,
                (order.path("type").asString().equals("DESCENDING") ? "DESC" : "ASC")
                        + (order.path("null_order").asString().equals("NULLS FIRST") ? " NULLS FIRST" : " NULLS LAST"));
    }

    private static Expression checked(String text, JsonNode tree) {
        var expression = new Expression(text, (ObjectNode) tree);
        if (expression.has("SUBQUERY")) throw refuse(text, "has a subquery. Use join instead");
        if (expression.has("WINDOW")) {
            throw refuse(
                    text,
                    "has a window function, which would see only the rows of one shard. Use groupBy and join instead");
        }
        return expression;
    }

    private static ObjectNode query(Session session, String prefix, String text) {
        JsonNode parsed = serialize(session, prefix + text);
        if (parsed.path("error").asBoolean()) {
            throw refuse(
                    text, "is not valid SQL: " + parsed.path("error_message").asString());
        }
        if (parsed.path("statements").size() != 1) throw refuse(text, "is not a single expression");
        return (ObjectNode) parsed.at(QUERY);
    }

    private static JsonNode plainStatement(Session session) {
        JsonNode statement = plainStatement;
        if (statement == null) {
            statement = serialize(session, "SELECT 1");
            plainStatement = statement;
        }
        return statement;
    }

    private static JsonNode serialize(Session session, String sql) {
        return JsonMapper.shared().readTree(call(session, "json_serialize_sql", sql));
    }

    private static String call(Session session, String function, String argument) {
        String query = "SELECT CAST(" + function + "(" + Sql.text(argument) + ") AS VARCHAR)";
        return TRANSLATIONS.get(
                query, () -> String.valueOf(session.rows(query).getFirst().getFirst()));
    }

    private static boolean sameBut(String property, ObjectNode one, ObjectNode other) {
        return one.deepCopy().without(property).equals(other.deepCopy().without(property));
    }

    static TableException refuse(String text, String problem) {
        return new TableException(
                TableException.Code.TABLE_BAD_SQL, "The expression \"" + text + "\" " + problem + ".");
    }

    /** The SQL of a tree, without its alias. */
    static String sql(Session session, ObjectNode tree) {
        JsonNode statement = plainStatement(session).deepCopy();
        ((ObjectNode) statement.at(QUERY))
                .putArray("select_list")
                .add(tree.deepCopy().put("alias", ""));
        return call(session, "json_deserialize_sql", statement.toString()).substring("SELECT ".length());
    }

    String sqlWithAlias(Session session) {
        String alias = tree.path("alias").asString("");
        return sql(session, tree) + (alias.isEmpty() ? "" : " AS " + Sql.name(alias));
    }

    /** The changed text of an expression, with an alias if its column would get another name. */
    static String namedAsBefore(Session session, String before, String changed) {
        if (changed.equals(before)) return before;
        ObjectNode tree = parse(session, before).tree();
        return tree.path("alias").asString("").isEmpty() ? changed + " AS " + Sql.name(sql(session, tree)) : changed;
    }

    boolean has(String nodeClass) {
        return !nodes(tree, nodeClass).isEmpty();
    }

    /** All nodes of this class at any depth. */
    static List<ObjectNode> nodes(JsonNode tree, String nodeClass) {
        var found = new ArrayList<ObjectNode>();
        if (tree instanceof ObjectNode node && node.path("class").asString("").equals(nodeClass)) found.add(node);
        for (JsonNode child : tree) found.addAll(nodes(child, nodeClass));
        return found;
    }

    /** Refuses what does not give exactly one column that can be hashed and compared as it is. */
    void requireColumn() {
        if (has("STAR") || has("POSITIONAL_REFERENCE")) throw refuse(text, "must name its columns");
        if (has("COLLATE"))
            throw refuse(text, "has COLLATE, which would be lost between shards. Use lower() or strip_accents()");
    }

    void requireNoAggregate(Session session, Schema input) {
        if (errorOnOneRow(session, text + "\n", input).orElse("").contains("cannot contain aggregates")) {
            throw refuse(text, "has an aggregate, which would see only the rows of one shard. Use groupBy instead");
        }
    }

    /** The error message if the SQL cannot be computed from one row. DuckDB's binder also finds the aggregates inside macros. */
    static Optional<String> errorOnOneRow(Session session, String sql, Schema input) {
        try {
            session.describe("SELECT 1" + Relation.empty(input).from() + "WHERE (" + sql + ") IS NULL");
            return Optional.empty();
        } catch (TableException e) {
            if (e.code() != TableException.Code.TABLE_BAD_SQL) throw e;
            return Optional.of(e.detail());
        }
    }
}
