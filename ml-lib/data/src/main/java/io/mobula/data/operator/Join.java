package io.mobula.data.operator;

import io.mobula.data.Column;
import io.mobula.data.JoinType;
import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.plan.Blocks;
import io.mobula.data.plan.Chain;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import io.mobula.data.sql.Types;
import java.io.IOException;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Joins two tables on columns of equal names.
 *
 * <p>A side that fits into a shard goes whole to every shard of the other side. Otherwise both are shuffled. The larger
 * side of each bucket is then divided again, so a frequent key does not end in one task. The first way needs a join type
 * that drops the unmatched rows of the side that is sent several times.
 */
public record Join(Plan left, Plan right, JoinType type, List<String> keys) implements Plan {
    @Override
    public Stage open(Job job) {
        Stage leftRows = job.open(left);
        Stage rightRows = job.open(right);
        var common = new Schema(keys.stream()
                .map(key -> commonKey(
                        job.session(),
                        leftRows.schema().column(key),
                        rightRows.schema().column(key)))
                .toList());
        Stage first = withKeys(job, leftRows, common);
        Stage second = withKeys(job, rightRows, common);
        Shape shape = shape(first.schema(), second.schema(), common);
        return new Stage(shape.output(), () -> chains(job, first, second, shape));
    }

    private static Column commonKey(Session session, Column one, Column other) {
        return new Column(
                one.name(),
                Types.common(session, one.type(), other.type())
                        .orElseThrow(() -> new TableException(
                                TableException.Code.TABLE_BAD_COLUMN,
                                "The key '" + one.name() + "' of a join is " + one.type() + " in the left table and "
                                        + other.type() + " in the right one. Cast one of them with withColumn.")));
    }

    private static Stage withKeys(Job job, Stage rows, Schema keys) {
        var target = new Schema(rows.schema().columns().stream()
                .map(column -> keys.find(column.name()).orElse(column))
                .toList());
        return rows.then(job, new Columns.Conform(target));
    }

    /** @param columns the list of the {@code SELECT}, over the tables {@code l} and {@code r} */
    private record Shape(Schema output, String columns, JoinType type, String condition) implements Serializable {
        Shape as(JoinType other) {
            return new Shape(output, columns, other, condition);
        }

        /** The query that joins two queries, of which the first is this side. */
        String query(Side side, String one, String other) {
            return "SELECT " + columns + " FROM (" + (side == Side.LEFT ? one : other) + ") l " + type + " JOIN ("
                    + (side == Side.LEFT ? other : one) + ") r ON " + condition;
        }
    }

    private Shape shape(Schema first, Schema second, Schema common) {
        var output = new ArrayList<>(first.columns());
        var columns = new ArrayList<String>();
        for (Column column : first.columns()) {
            String name = Sql.name(column.name());
            boolean mayLackLeft = common.find(column.name()).isPresent() && keepsUnmatched(Side.RIGHT);
            columns.add((mayLackLeft ? "coalesce(l." + name + ", r." + name + ")" : "l." + name) + " AS " + name);
        }
        for (Column column : second.columns()) {
            if (common.find(column.name()).isPresent()) continue;
            output.add(column);
            columns.add("r." + Sql.name(column.name()));
        }
        String condition = common.names().stream()
                .map(key -> "l." + Sql.name(key) + " = r." + Sql.name(key))
                .collect(Collectors.joining(" AND "));
        return new Shape(new Schema(output), String.join(", ", columns), type, condition);
    }

    private boolean keepsUnmatched(Side side) {
        return type == JoinType.FULL || type == side.outerJoin;
    }

    private List<Chain> chains(Job job, Stage first, Stage second, Shape shape) {
        long small = job.limits().shardBytes();
        Blocks rights = Blocks.store(job, "join", second);
        if (!keepsUnmatched(Side.RIGHT) && rights.bytes() <= small)
            return joined(first, new With(rights, Side.RIGHT, shape, false));
        Blocks lefts = Blocks.store(job, "join", first);
        if (!keepsUnmatched(Side.LEFT) && lefts.bytes() <= small)
            return joined(rights.stage(job), new With(lefts, Side.LEFT, shape, true));
        int buckets = Shuffle.buckets(job, Math.max(lefts.bytes(), rights.bytes()));
        List<Blocks> leftBuckets = Shuffle.byKeys(job, lefts, keys, buckets);
        List<Blocks> rightBuckets = Shuffle.byKeys(job, rights, keys, buckets);
        var chains = new ArrayList<Chain>();
        for (int i = 0; i < buckets; i++) {
            Blocks l = leftBuckets.get(i);
            Blocks r = rightBuckets.get(i);
            if (r.bytes() > 2 * l.bytes()) chains.addAll(divided(job, r, l, Side.LEFT, shape));
            else if (l.bytes() > 2 * r.bytes()) chains.addAll(divided(job, l, r, Side.RIGHT, shape));
            else chains.addAll(joined(whole(l), new With(r, Side.RIGHT, shape, true)));
        }
        return chains;
    }

    /** Joins each part of the larger side with all of the smaller one. One more task finds the smaller side's unmatched rows. */
    private List<Chain> divided(Job job, Blocks larger, Blocks smaller, Side smallerSide, Shape shape) {
        Shape ofParts = shape.as(keepsUnmatched(smallerSide.other()) ? smallerSide.other().outerJoin : JoinType.INNER);
        var chains = new ArrayList<>(joined(larger.stage(job), new With(smaller, smallerSide, ofParts, true)));
        if (keepsUnmatched(smallerSide)) {
            var unmatched = new Unmatched(larger, smallerSide, shape, keys);
            chains.addAll(
                    whole(smaller).thenEach(shape.output(), _ -> unmatched).chains());
        }
        return chains;
    }

    private static Stage whole(Blocks rows) {
        return Stage.ofShards(rows.schema(), () -> List.of(rows));
    }

    private static List<Chain> joined(Stage rows, With step) {
        return rows.thenEach(step.shape().output(), _ -> step).chains();
    }

    private enum Side {
        LEFT(JoinType.LEFT),
        RIGHT(JoinType.RIGHT);

        /** The join that keeps the unmatched rows of this side only. */
        final JoinType outerJoin;

        Side(JoinType outerJoin) {
            this.outerJoin = outerJoin;
        }

        Side other() {
            return this == LEFT ? RIGHT : LEFT;
        }
    }

    /** Joins the rows of a shard with stored rows, which are this side of the join. */
    private record With(Blocks stored, Side side, Shape shape, boolean readsBlocks) implements Step {
        @Override
        public Schema schema(Session session, Schema input) {
            return shape.output();
        }

        @Override
        public String apply(ShardRun run, Relation input) throws IOException {
            String other = inOneTable(run.session(), stored.open(run.session()));
            String rows = readsBlocks ? inOneTable(run.session(), input.query()) : input.query();
            return shape.query(side, other, rows);
        }

        @Override
        public String describe() {
            return "join";
        }
    }

    /** Keeps the rows of a shard, which is this side of the join, that match no stored row. It holds only the stored keys. */
    private record Unmatched(Blocks stored, Side side, Shape shape, List<String> keys) implements Step {
        @Override
        public Schema schema(Session session, Schema input) {
            return shape.output();
        }

        @Override
        public String apply(ShardRun run, Relation input) throws IOException {
            String other = stored.open(run.session());
            String names = Sql.names(keys);
            String known = inOneTable(run.session(), "SELECT " + names + " FROM (" + other + ")");
            String rows = "SELECT * FROM (" + inOneTable(run.session(), input.query())
                    + ") ANTI JOIN (SELECT DISTINCT * FROM (" + known + ")) USING (" + names + ")";
            return shape.query(side, rows, "SELECT * FROM (" + other + ") WHERE false");
        }

        @Override
        public String describe() {
            return "join";
        }
    }

    /** Blocks open as a union, and DuckDB would begin a hash table of several megabytes for each of its parts. */
    private static String inOneTable(Session session, String query) {
        String table = session.newName();
        session.execute("CREATE TEMP TABLE " + table + " AS " + query);
        return "SELECT * FROM " + table;
    }

    @Override
    public boolean isOrdered() {
        return false;
    }

    @Override
    public String describe() {
        return type.name().toLowerCase(Locale.ROOT) + " join on " + String.join(", ", keys);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(left, right);
    }
}
