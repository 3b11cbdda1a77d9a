package io.mobula.data.operator;

import io.mobula.data.Schema;
import io.mobula.data.TableException;
import io.mobula.data.plan.Blocks;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Limits;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Stage;
import io.mobula.data.plan.Step;
import io.mobula.data.sql.Sql;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/**
 * A sample, or one part of a split. Each row draws a 64-bit number, and the part keeps one range of those numbers.
 *
 * <p>The parts are computed by separate actions, so a row must draw the same number in each. It is the hash of the
 * row's position in the whole table, or of its group. A hash of its values would keep equal rows together.
 *
 * @param limits those of the table when it was split
 */
public record RandomPart(Plan input, Method method, List<String> columns, long seed, Range range, Limits limits)
        implements Plan {
    public enum Method {
        ROWS,
        GROUPS,
        STRATIFIED
    }

    /** Shares from 0 to 1. The end is the start of the next part. */
    public record Range(double start, double end) implements Serializable {}

    @Override
    public Stage open(Job job) {
        Stage rows = job.open(input);
        Schema schema = rows.schema();
        columns.forEach(schema::column);
        if (dependsOnChance(input)) {
            throw new TableException(
                    TableException.Code.TABLE_BAD_SQL,
                    "The rows before a split or a sample depend on random() or uuid(). Each action draws them anew, so"
                            + " the parts would overlap. Split first, which is random already, or write the table first.");
        }
        String hash = columns.isEmpty() ? "CAST(0 AS UBIGINT)" : "hash(" + Sql.names(columns) + ")";
        if (method == Method.GROUPS) return rows.then(job, new Query("*", "WHERE " + inRange(draw(hash))));
        if (!input.isOrdered() && !job.limits().equals(limits)) {
            throw new TableException(
                    TableException.Code.TABLE_QUERY_FAILED,
                    "The order of grouped or joined rows depends on shardSize and taskMemory, so the parts of a split"
                            + " could overlap. Set both before the split or the sample, and not after it.");
        }
        job.drawByPosition();
        String number = Sql.unusedName(schema, "draw");
        return new Stage(schema, () -> {
            Stage drawn = drawn(job, rows, number);
            String condition =
                    method == Method.ROWS ? inRange(number) : Strata.condition(job, drawn, hash, number, range);
            return drawn.then(job, new Query("* EXCLUDE (" + number + ")", "WHERE " + condition))
                    .chains();
        });
    }

    /** A random column does no harm if nothing but the output can depend on it. */
    private boolean dependsOnChance(Plan plan) {
        if (method == Method.ROWS && plan instanceof Plan.Then(Plan before, Step step) && step.keepsRows())
            return dependsOnChance(before);
        return plan.hasChance();
    }

    private Stage drawn(Job job, Stage rows, String number) {
        // The rows are read once for their count, and again for the part. Storing them runs a Java function only once,
        // and hides later operators from DuckDB, which would let them change the order in a join.
        boolean isCheap = input.isOrdered()
                && rows.chains().stream()
                        .flatMap(chain -> chain.links().stream())
                        .allMatch(link -> link.step() instanceof SqlStep);
        Stage stable = isCheap ? rows : Blocks.store(job, "split", rows).stage(job);
        long[] counts = Count.ofEachShard(job, stable);
        long[] before = new long[counts.length];
        for (int i = 1; i < counts.length; i++) before[i] = before[i - 1] + counts[i - 1];
        IntFunction<Query> step = shard -> new Query(
                "*, " + draw("CAST(" + before[shard] + " + row_number() OVER () AS UBIGINT)") + " AS " + number, "");
        return stable.thenEach(step.apply(0).schema(job.session(), rows.schema()), step::apply);
    }

    /** Different values draw different numbers. A split of a part draws anew, even with the same seed. */
    private String draw(String value) {
        long salt = new SplittableRandom(new SplittableRandom(seed).nextLong() + earlierParts(input)).nextLong();
        return "hash(xor(" + value + ", CAST(" + Long.toUnsignedString(salt) + " AS UBIGINT)))";
    }

    private static int earlierParts(Plan plan) {
        return (plan instanceof RandomPart ? 1 : 0)
                + plan.inputs().stream()
                        .mapToInt(RandomPart::earlierParts)
                        .max()
                        .orElse(0);
    }

    private String inRange(String number) {
        return number + " >= " + bound(range.start()) + " AND " + number + " < " + bound(range.end());
    }

    private static BigInteger bound(double share) {
        return new BigDecimal(share)
                .multiply(new BigDecimal(BigInteger.ONE.shiftLeft(Long.SIZE)))
                .toBigInteger();
    }

    @Override
    public String describe() {
        String how = switch (method) {
            case ROWS -> "";
            case GROUPS -> " by group " + String.join(", ", columns);
            case STRATIFIED -> " stratified " + String.join(", ", columns);
        };
        return String.format(
                Locale.ROOT, "random part from %.4f to %.4f%s, seed %d", range.start(), range.end(), how, seed);
    }

    @Override
    public List<Plan> inputs() {
        return List.of(input);
    }
}
