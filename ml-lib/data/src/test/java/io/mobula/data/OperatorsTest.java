package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.data.TableException.Code;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares operators on several shards with one DuckDB query over all rows. */
class OperatorsTest extends TableFixture {
    private static final int SEED = 34;
    private static final int ROWS = 6000;
    /** The smaller size gives enough buckets for a shuffle to write its rows again. */
    private static final int SHARD_KIB = Boolean.getBoolean("tests.long") ? 16 : 96;

    private DataTable table;
    private String all;

    @BeforeEach
    void writeRows() {
        String file = parquet("rows.parquet", """
                SELECT id, nullif((hash(id, %1$d) %% 41)::INTEGER - 20, 3) AS k,
                       nullif('n' || hash(id, %1$d + 1) %% 7, 'n0') AS name,
                       (hash(id, %1$d + 2) %% 1000)::DOUBLE / 4 AS x
                FROM range(%2$d) t(id)""".formatted(SEED, ROWS));
        table = DataTable.parquet(file).shardSize(Bytes.kibi(SHARD_KIB));
        all = " FROM '" + file + "' ";
    }

    private void assertSameRows(String expected, DataTable actual) {
        assertEquals(
                query("FROM (" + expected + ") ORDER BY ALL"),
                query(written(actual) + " ORDER BY ALL"),
                actual.explain());
    }

    private void assertSameOrder(String expected, DataTable actual) {
        assertEquals(query(expected), writtenRows(actual), actual.explain());
    }

    @Test
    void fewGroupsOfManySmallShardsNeedFewShards() {
        DataTable sums = DataTable.parquet(parquet("few.parquet", "SELECT range % 50 AS key FROM range(1500)"))
                .shardSize(new Bytes(4096))
                .groupBy("key")
                .aggregate("count(*) AS n");
        String rows = written(sums);

        assertEquals(query("SELECT range, 30::BIGINT FROM range(50)"), query(rows + " ORDER BY key"));
        assertEquals(query("SELECT 1::BIGINT"), query("SELECT count(DISTINCT filename) " + rows));
    }

    @Test
    void theInputHasSeveralShards() {
        int shards = table.run(mobula, (_, stage) -> stage.chains().size());
        assertTrue(shards > 1, shards + " shards");
    }

    @Test
    void groups() {
        assertSameRows(
                "SELECT k, name, count(*), sum(id)::DECIMAL(38,0), avg(x), max(x) - min(x)" + all + "GROUP BY ALL",
                table.groupBy("k", "name")
                        .aggregate("count(*) AS n", "sum(id) AS s", "avg(x) AS a", "max(x) - min(x) AS d"));
        assertSameRows(
                "SELECT name, count(DISTINCT k), median(x)" + all + "GROUP BY ALL",
                table.groupBy("name").aggregate("count(DISTINCT k) AS n", "median(x) AS m"));
        assertSameRows(
                "SELECT count(*), max(x)" + all + "WHERE id < 0",
                table.where("id < 0").groupBy().aggregate("count(*) AS n", "max(x) AS m"));
    }

    @Test
    void shardsSendOnlyTheStatesOfSimpleAggregates() {
        DataTable sums = table.groupBy("name").aggregate("count(*) AS n", "sum(id) / avg(x) AS s");
        long sent = sums.run(
                mobula, (_, stage) -> stage.chains().getFirst().shard().rows().orElseThrow());

        assertTrue(sent < ROWS / 10, sent + " rows");
    }

    @Test
    void statesOfManyTypesSurviveAShuffle() {
        String aggregates =
                "min(name), list_max(max([k, 1])), sum(x::DECIMAL(9,2)), avg(k), count(k) FILTER (x > 99), bool_or(k > 0),"
                        + " round(stddev(x), 6), round(1 + corr(x, id), 6), max(DATE '2020-01-01' + k), bit_xor(id)";
        String[] terms = aggregates.split("(?<=\\)), (?=[a-z_]+\\()", -1);
        for (String key : List.of("id % 150", "k")) {
            assertSameRows(
                    "SELECT " + key + ", " + aggregates + all + "GROUP BY 1",
                    table.withColumn("g", key).groupBy("g").aggregate(terms));
        }
        assertSameRows(
                "SELECT k, max(x)" + all + "WHERE id < 0 GROUP BY k",
                table.where("id < 0").groupBy("k").aggregate("max(x)"));
    }

    @Test
    void distinct() {
        assertSameRows(
                "SELECT DISTINCT k, name" + all, table.select("k", "name").distinct());
    }

    @Test
    void joinsKeysOfDifferentTypesWithASmallAndALargeTable() {
        for (int size : new int[] {30, 12_000}) {
            String other = parquet(
                    size + ".parquet", "SELECT nullif(i - 10, 5) AS k, hash(i) AS y FROM range(" + size + ") t(i)");
            for (JoinType type : JoinType.values()) {
                assertSameRows(
                        "SELECT id, k::BIGINT, name, x, y" + all + type + " JOIN '" + other + "' USING (k)",
                        table.join(DataTable.parquet(other), type, "k"));
            }
        }
    }

    @Test
    void joinsASmallTableWithALargerOneThatHasAFrequentKey() {
        String few = parquet("few.parquet", "SELECT nullif(i * 3, 6) AS k, i AS a FROM range(40) t(i)");
        String many = parquet(
                "many.parquet", "SELECT if(i % 2 = 0, 0, nullif(i % 60, 7)) AS k, i AS b FROM range(6000) t(i)");
        DataTable small = DataTable.parquet(few).shardSize(Bytes.kibi(32));
        for (JoinType type : JoinType.values()) {
            assertSameRows(
                    "SELECT k, a, b FROM '" + few + "' " + type + " JOIN '" + many + "' USING (k)",
                    small.join(DataTable.parquet(many), type, "k"));
        }
    }

    @Test
    void sortsStablyWithNullsLast() {
        assertSameOrder(all + "ORDER BY name DESC, k NULLS FIRST, id", table.sort("name DESC", "k NULLS FIRST"));
        assertSameOrder(
                all + "ORDER BY x DESC, id LIMIT 25", table.sort("x DESC").limit(25));
    }

    @Test
    void limitsAndUnites() {
        assertSameOrder(all + "WHERE k > 0 LIMIT 1500", table.where("k > 0").limit(1500));
        assertSameOrder(all + "LIMIT 0", table.limit(0));
        assertSameOrder("(" + all + "LIMIT 3) UNION ALL" + all, table.limit(3).union(table));
    }

    @Test
    void aSampleDependsOnlyOnTheSeed() {
        var sample = writtenRows(table.sample(0.25, SEED));

        assertEquals(ROWS * 0.25, sample.size(), 150);
        assertEquals(sample, writtenRows(table.sample(0.25, SEED).shardSize(Bytes.mebi(1))));
        assertNotEquals(sample, writtenRows(table.sample(0.25, SEED + 1)));
    }

    @Test
    void everyRowIsInOnePartOfASplit() {
        Split split = Split.shares(0.7, 0.3).seed(SEED);
        parts(split);

        List<String> groups = parts(split.byGroup("k"));
        assertEquals(List.of(), query("SELECT k " + groups.get(0) + " INTERSECT SELECT k " + groups.get(1)));

        String first = parts(split.stratified("name")).getFirst();
        assertEquals(
                query("SELECT name, round(count(*) * 0.7)::BIGINT" + all + "GROUP BY name ORDER BY name"),
                query("SELECT name, count(*) " + first + " GROUP BY name ORDER BY name"));
    }

    private List<String> parts(Split split) {
        List<String> parts = table.split(split).stream().map(this::written).toList();
        assertEquals(query(all), query("FROM (" + String.join(" UNION ALL ", parts) + ") ORDER BY id"));
        return parts;
    }

    @Test
    void refusesExpressionsThatNeedOtherShards() {
        for (String expression : List.of("sum(x)", "row_number() OVER ()")) {
            assertFails(
                    Code.TABLE_BAD_SQL, () -> table.withColumn("y", expression).count(mobula));
        }
    }
}
