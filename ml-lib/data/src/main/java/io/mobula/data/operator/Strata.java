package io.mobula.data.operator;

import io.mobula.data.TableException;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.ShardRun;
import io.mobula.data.plan.Sink;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.Relation;
import io.mobula.data.sql.Sql;
import java.io.Serializable;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds for each stratum the range of drawn numbers that holds an exact share of its rows. */
final class Strata {
    private static final int MAX_STRATA = 10_000;

    private Strata() {}

    /**
     * The SQL condition that keeps the rows of the part. Only the two numbers of each row are shuffled.
     *
     * @param stratum an expression that identifies the stratum of a row by a number
     */
    static String condition(Job job, Stage rows, String stratum, String number, RandomPart.Range range) {
        Stage pairs = rows.then(job, new Query(stratum + " AS stratum, " + number + " AS draw", ""));
        var strata = new ArrayList<Bounds>();
        for (var output : job.run("stratify", Group.gather(job, pairs, List.of("stratum")), new FindBounds(range))) {
            strata.addAll(output.value());
        }
        if (strata.size() > MAX_STRATA) {
            throw new TableException(
                    TableException.Code.TABLE_BAD_COLUMN,
                    "The columns of a stratified split have more than " + MAX_STRATA + " different values. Use a column"
                            + " with fewer values, such as a rounded one, or split by group.");
        }
        if (strata.isEmpty()) return "false";
        strata.sort(Comparator.comparing(bounds -> new BigInteger(bounds.stratum())));
        return Sql.search(
                stratum,
                strata.stream()
                        .skip(1)
                        .map(bounds -> unsigned(bounds.stratum()))
                        .toList(),
                strata.stream()
                        .map(bounds ->
                                number + " BETWEEN " + unsigned(bounds.first()) + " AND " + unsigned(bounds.last()))
                        .toList());
    }

    private static String unsigned(String digits) {
        return "CAST(" + digits + " AS UBIGINT)";
    }

    /** The first number is above the last one if the part has no row of the stratum. */
    private record Bounds(String stratum, String first, String last) implements Serializable {}

    private record FindBounds(RandomPart.Range range) implements Sink<List<Bounds>> {
        @Override
        public Output<List<Bounds>> write(ShardRun run, Relation rows) {
            String inPart = " FILTER (place > round(size * CAST('" + range.start()
                    + "' AS DOUBLE)) AND place <= round(size * CAST('" + range.end() + "' AS DOUBLE)))";
            List<Bounds> bounds = run
                    .session()
                    .rows("SELECT stratum, coalesce(min(draw)" + inPart + ", 1), coalesce(max(draw)" + inPart
                            + ", 0) FROM ("
                            + "SELECT *, row_number() OVER (PARTITION BY stratum ORDER BY draw) AS place,"
                            + " count(*) OVER (PARTITION BY stratum) AS size" + rows.from()
                            + ") GROUP BY stratum LIMIT " + (MAX_STRATA + 1))
                    .stream()
                    .map(row -> new Bounds(
                            String.valueOf(row.get(0)), String.valueOf(row.get(1)), String.valueOf(row.get(2))))
                    .toList();
            return new Output<>(bounds, bounds.size());
        }
    }
}
