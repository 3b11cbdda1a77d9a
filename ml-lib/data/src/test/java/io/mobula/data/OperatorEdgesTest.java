package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_BAD_SQL;
import static io.mobula.data.TableException.Code.TABLE_QUERY_FAILED;
import static io.mobula.data.TableException.Code.TABLE_SCHEMAS_DIFFER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operators on unusual keys, names and expressions, and the mistakes that they refuse. */
class OperatorEdgesTest extends FormatFixture {

    record Id(long id) {}

    private static final DataTable ONE = ids(1);

    /** A list has a shard for each 64 rows. */
    private static DataTable ids(int rows) {
        return DataTable.of(LongStream.range(0, rows).mapToObj(Id::new).toList());
    }

    private static DataTable value(String sql) {
        return ONE.withColumn("v", sql).select("v");
    }

    private static List<Long> idsOf(DataTable table) {
        return table.select("id").toList(mobula, Long.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [to_days(40), to_months(1), to_hours(800), NULL][1 + id % 4] | ASC
            ['nan'::DOUBLE, 'inf', -1, 0, '-0.0', NULL][1 + id % 6]      | DESC
            ['a', 'B', '', 'ü', concat('a', chr(0)), NULL][1 + id % 6]   | DESC NULLS FIRST
            {a: id % 2, b: [nullif(id % 3, 1)]}                          | ASC
            """)
    void unusualKeysAreSortedAndGroupedAsInOneQuery(String key, String direction) {
        DataTable table = ids(128).withColumn("k", key).shardSize(Bytes.kibi(1));
        String all = " FROM (SELECT id, " + key + " AS k FROM range(128) t(id)) ";

        assertEquals(
                query("SELECT id" + all + "ORDER BY k " + direction + ", id"),
                rows(table.sort("k " + direction).select("id")));
        assertEquals(
                query("SELECT min(id), count(*)" + all + "GROUP BY k ORDER BY 1"),
                query(written(table.groupBy("k")
                                .aggregate("min(id)", "count(*)")
                                .drop("k")) + " ORDER BY 1"));
    }

    @Test
    void aggregatesOfUnusualFormsGiveTheResultOfOneQuery() {
        String columns =
                "SELECT id, id % 3 AS mobula_place, {n: id % 5} AS s, 0 AS mobula_state0 FROM range(150) t(id)";
        DataTable table = ids(150).withColumn("mobula_place", "id % 3")
                .withColumn("s", "{n: id % 5}")
                .withColumn("mobula_state0", "0");
        List<List<String>> lists = List.of(
                List.of("sum(s.n) -- a comment", "mobula_place + max(mobula_state0)"),
                List.of("sum(id) + median(s.n)", "7"),
                List.of("median(id.abs())"),
                List.of("count(DISTINCT 1)"),
                List.of("list(DISTINCT s.n).list_sort()", "first(id ORDER BY s.n, id DESC)", "sum(id ORDER BY id)"),
                List.of("last(id) FILTER (id < 100)", "any_value(nullif(id, 0))"));

        for (List<String> terms : lists) {
            String expected =
                    "SELECT mobula_place, " + String.join("\n, ", terms) + "\nFROM (" + columns + ") GROUP BY 1";
            assertEquals(
                    query("SELECT COLUMNS(*)::VARCHAR FROM (" + expected + " ORDER BY 1)")
                            .toString(),
                    text(table.groupBy("MOBULA_PLACE")
                            .aggregate(terms.toArray(String[]::new))
                            .sort("mobula_place")),
                    terms::toString);
        }
    }

    @Test
    void aJoinOnTwoKeysMatchesNeitherNullsNorOneKeyAlone() {
        String left = parquet("left.parquet", "FROM (VALUES (1, 'a', 1), (1, 'b', 2), (NULL, 'a', 3)) t(k, name, l)");
        String right =
                parquet("right.parquet", "FROM (VALUES ('a', 1.0, 4), ('a', 1.5, 5), ('a', NULL, 6)) t(NAME, k, r)");

        DataTable joined = DataTable.parquet(left).join(DataTable.parquet(right), JoinType.FULL, "k", "name");

        assertEquals(
                query("FROM '" + left + "' FULL JOIN '" + right + "' USING (k, name) ORDER BY l, r"),
                rows(joined.sort("l", "r")));
    }

    @Test
    void aJoinWithAnEmptyTableKeepsOnlyTheOuterSide() {
        DataTable none = ONE.where("false").withColumn("r", "1");

        assertEquals("[[0, null]]", text(ONE.join(none, JoinType.FULL, "id")));
        assertEquals("[[0, null]]", text(none.join(ONE, JoinType.RIGHT, "id")));
        assertEquals("[]", text(ONE.join(none, JoinType.RIGHT, "id")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            16777217          | 0.5::FLOAT                      | DOUBLE    | [[16777217.0], [0.5]]
            -1                | 18446744073709551615::UBIGINT   | HUGEINT   | [[-1], [18446744073709551615]]
            DATE '2024-01-31' | TIMESTAMP '2024-01-31 12:00:00' | TIMESTAMP | [[2024-01-31 00:00:00], [2024-01-31 12:00:00]]
            NULL              | 7                               | INTEGER   | [[null], [7]]
            """)
    void aUnionWidensATypeWithoutChangingAValue(String first, String second, String type, String values) {
        DataTable united = value(first).union(value(second), IfColumnsDiffer.UNITE);

        assertEquals("v " + type, united.schema(mobula).toString());
        assertEquals(values, text(united));
    }

    @Test
    void aUnionMatchesColumnsByNameAndAddsMissingOnesOnlyOnRequest() {
        DataTable both = ONE.withColumn("v", "'x'");

        assertEquals("[[0, x], [0, x]]", text(both.union(both.select("v", "id"))));
        assertEquals("[[0, x], [0, null]]", text(both.union(ONE, IfColumnsDiffer.UNITE)));
        assertFails(TABLE_SCHEMAS_DIFFER, () -> both.union(ONE).count(mobula), "lacks the column 'v'");
        assertFails(TABLE_SCHEMAS_DIFFER, () -> ONE.union(both).count(mobula), "further column 'v'");
    }

    @Test
    void typesThatWouldChangeAValueAreNeitherUnitedNorJoined() {
        DataTable large = value("9007199254740993");
        DataTable fraction = value("0.5::DOUBLE");
        DataTable instant = value("TIMESTAMPTZ '2024-01-31 00:00:00+00'");

        assertFails(TABLE_QUERY_FAILED, () -> rows(large.union(fraction, IfColumnsDiffer.UNITE)), "9007199254740993");
        assertFails(TABLE_QUERY_FAILED, () -> rows(large.join(fraction, "v")), "cannot hold exactly");
        assertFails(TABLE_BAD_COLUMN, () -> large.join(value("'1'"), "v").schema(mobula), "BIGINT in the left table");
        assertFails(
                TABLE_SCHEMAS_DIFFER,
                () -> value("DATE '2024-01-31'")
                        .union(instant, IfColumnsDiffer.UNITE)
                        .schema(mobula),
                "cast the column");
    }

    @Test
    void aCountSeesTheRowsThatUnnestAdds() {
        assertEquals(6, ids(4).withColumn("n", "unnest(range(id))").count(mobula));
    }

    @Test
    void aLimitEndsWithinAnyShard() {
        DataTable odd = ids(300).where("id % 2 = 1").shardSize(Bytes.kibi(1));

        for (long rows : new long[] {32, 33, Long.MAX_VALUE})
            assertEquals(
                    LongStream.range(0, 150)
                            .map(i -> 2 * i + 1)
                            .limit(rows)
                            .boxed()
                            .toList(),
                    idsOf(odd.limit(rows)));
    }

    @Test
    void allWordsForTheClockGiveOneTime() {
        DataTable checked = value("[today() = now()::DATE, current_time::TIME = localtimestamp::TIME,"
                + " localtime = transaction_timestamp()::TIMESTAMP::TIME, 'now' = 'now']");

        assertEquals("[[[true, true, true, true]]]", text(checked));
        assertEquals(
                "[[7]]",
                text(ONE.withColumn("localtime", "7")
                        .withColumn("v", "localtime")
                        .select("v")));
    }

    @Test
    void aSplitOfAPartDrawsAnewAndAStratifiedOneIsExact() {
        DataTable half = ids(200).split(Split.shares(0.5, 0.5).stratified()).getFirst();

        assertEquals(100, half.count(mobula));
        assertEquals(50, (double) half.sample(0.5, 0).count(mobula), 20);
        assertEquals(List.of(0L), idsOf(ONE.sample(1, 0)));
        assertEquals(List.of(), idsOf(ONE.sample(0, 0)));
        assertEquals(
                0,
                ONE.where("false")
                        .split(Split.shares(1).stratified("id"))
                        .getFirst()
                        .count(mobula));
    }

    @Test
    void groupedRowsAreInOnePartOfASplitUnlessTheirShardsChange() {
        List<DataTable> parts = ids(100).distinct().split(0.5, 0.5);

        assertEquals(
                idsOf(ids(100)),
                parts.stream().flatMap(part -> idsOf(part).stream()).sorted().toList());
        assertFails(
                TABLE_QUERY_FAILED,
                () -> parts.getFirst().shardSize(Bytes.kibi(1)).count(mobula),
                "could overlap");
    }

    @Test
    void aSplitRefusesChanceInAnyEarlierOperatorAndTooManyStrata() {
        List<DataTable> drawn = List.of(
                ONE.where("random() < 2").sample(0.5, 0),
                ONE.sort("id + random()").sample(0.5, 0),
                ONE.groupBy("id").aggregate("max(random()) AS r").sample(0.5, 0),
                value("uuid()").distinct().sample(0.5, 0),
                value("random()").split(Split.shares(1).byGroup("v")).getFirst());
        DataTable strata = DataTable.parquet(parquet("ids.parquet", "FROM range(10001) t(id)"))
                .split(Split.shares(1).stratified("id"))
                .getFirst();

        for (DataTable part : drawn) assertFails(TABLE_BAD_SQL, () -> part.schema(mobula), "overlap");
        assertFails(TABLE_BAD_COLUMN, () -> strata.count(mobula), "more than 10000 different values");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            where     | id >                    | is not valid SQL
            where     | true; SELECT 1          | is not a single expression
            where     | true LIMIT 1            | is not a single expression
            where     | id > avg(id)            | has an aggregate
            where     | id IN (SELECT 1)        | has a subquery
            column    | 1, 2                    | is not a single expression
            column    | geomean(id)             | has an aggregate
            column    | COLUMNS(*)              | must name its columns
            column    | 1 + #1                  | must name its columns
            column    | 'a' COLLATE NOCASE      | has COLLATE
            sort      | id, id                  | is not a single expression with ASC or DESC
            sort      | id LIMIT 1              | is not a single expression with ASC or DESC
            sort      | 1                       | names no column
            sort      | sum(id)                 | cannot be computed from one row
            sort      | rank() OVER (ORDER BY id) | has a window function
            aggregate | id                      | GROUP BY
            aggregate | unnest({a: max(id), b: 2}) | one column for each argument
            """)
    void anExpressionThatShardsWouldComputeWronglyIsRefusedBeforeAnyTask(String operator, String sql, String cause) {
        DataTable table = switch (operator) {
            case "where" -> ONE.where(sql);
            case "column" -> ONE.withColumn("v", sql);
            case "sort" -> ONE.sort(sql);
            default -> ONE.groupBy().aggregate(sql);
        };

        assertFails(TABLE_BAD_SQL, () -> table.schema(mobula), cause);
    }

    @Test
    void aTableKeepsAtLeastOneColumnAndNoNameTwice() {
        DataTable both = ONE.withColumn("v", "1");

        assertFails(TABLE_BAD_COLUMN, () -> ONE.drop("ID").schema(mobula), "leaves no column");
        assertFails(TABLE_BAD_COLUMN, () -> both.rename("v", "ID").schema(mobula), "two columns named 'ID'");
        assertFails(TABLE_BAD_COLUMN, () -> both.join(both, "id").schema(mobula), "two columns named 'v'");
    }

    @Test
    void anArgumentWithoutMeaningIsRefusedAtOnce() {
        var none = new Schema(List.of());
        Schema id = ONE.schema(mobula);
        Map<String, Executable> calls = Map.ofEntries(
                Map.entry("An empty list", () -> DataTable.of(List.<Id>of())),
                Map.entry("at least one column", () -> DataTable.of(none, List.of())),
                Map.entry("one column", () -> ONE.mapArrow(none, 1, (_, _) -> 0)),
                Map.entry("but is 0", () -> ONE.mapArrow(id, 0, (_, _) -> 0)),
                Map.entry("but is -1", () -> ONE.mapBatches(Id.class, Id.class, -1, batch -> batch)),
                Map.entry("count must be", () -> Actors.of(Object::new).count(0)),
                Map.entry("must not be blank", () -> DataTable.csv(" ")),
                Map.entry("needs a key", () -> ONE.join(ONE)),
                Map.entry("sort needs", () -> ONE.sort()),
                Map.entry("needs an expression", () -> ONE.groupBy("id").aggregate()),
                Map.entry("negative: -1", () -> ONE.limit(-1)),
                Map.entry("negative: -2", () -> ONE.show(mobula, -2)),
                Map.entry("maxRows", () -> ONE.toList(mobula, Id.class, -1)),
                Map.entry("[0.5, 0.4]", () -> ONE.split(0.5, 0.4)),
                Map.entry("[1.5, -0.5]", () -> ONE.sample(1.5, 0)),
                Map.entry("byGroup needs", () -> Split.shares(1).byGroup()),
                Map.entry("shardSize", () -> ONE.shardSize(new Bytes(0))),
                Map.entry("taskMemory", () -> ONE.taskMemory(new Bytes(0))),
                Map.entry("U+0000", () -> ONE.withColumn("a\0", "1").schema(mobula)));

        calls.forEach((cause, call) -> {
            var refusal = assertThrows(IllegalArgumentException.class, call, cause);
            assertTrue(String.valueOf(refusal.getMessage()).contains(cause), refusal::toString);
        });
        assertThrows(
                IllegalStateException.class, () -> Split.shares(1).byGroup("id").stratified());
    }

    @Test
    void explainIndentsTheSecondInputAndNamesEachOperator() {
        DataTable other = ONE.filter(Id.class, _ -> true).distinct();
        DataTable table = ONE.map(Id.class, Id.class, id -> id)
                .withColumn("v", Id.class, int.class, _ -> 1)
                .join(other, JoinType.LEFT, "id")
                .groupBy("id")
                .aggregate("count(*) AS n")
                .split(Split.shares(0.75, 0.25).byGroup("id").seed(7))
                .getLast()
                .groupBy()
                .aggregate("max(n)");

        assertEquals("""
                list of 1 rows
                map Id to Id in Java
                columns v from Id in Java
                    list of 1 rows
                    filter Id in Java
                    distinct
                left join on id
                group by id: count(*) AS n
                random part from 0.7500 to 1.0000 by group id, seed 7
                aggregate max(n)""", table.explain());
    }
}
