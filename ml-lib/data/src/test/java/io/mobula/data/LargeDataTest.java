package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.resource.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Operators on ten times as much data as a task has memory. Half of all rows have the key 0. */
@Timeout(600)
@Tag("slow")
@Tag("pipeline")
class LargeDataTest extends TableFixture {
    private static final Bytes MEMORY = Bytes.mebi(32);
    private static final int TEXT_BYTES = 320;
    private static final long ROWS = 10 * MEMORY.count() / TEXT_BYTES;

    record Line(long id, long k, String text) {}

    private String all;

    private DataTable lines() {
        String file = parquet("lines.parquet", """
                SELECT id, if(id %% 2 = 0, 0, id) AS k, repeat(md5(id::VARCHAR), %d) AS text
                FROM range(%d) t(id)""".formatted(TEXT_BYTES / 32, ROWS));
        all = " FROM '" + file + "' ";
        return small(file);
    }

    private static DataTable small(String file) {
        return DataTable.parquet(file).taskMemory(MEMORY).shardSize(Bytes.mebi(4));
    }

    private void assertSameRows(String expected, String actual) {
        String digest = "SELECT count(*), sum(hash(*COLUMNS(*))) FROM (%s)";
        assertEquals(query(digest.formatted(expected)), query(digest.formatted(actual)));
    }

    @Test
    void maps() {
        DataTable table = lines().map(Line.class, Line.class, line -> new Line(line.id(), 1, line.text() + "!"));
        assertSameRows("SELECT id, 1::BIGINT, text || '!'" + all, written(table));
    }

    @Test
    void groups() {
        DataTable table = lines().groupBy("k").aggregate("count(*) AS n", "max(text) AS last");
        assertSameRows("SELECT k, count(*), max(text)" + all + "GROUP BY k", written(table));
    }

    @Test
    void findsDistinctRows() {
        DataTable table = lines().select("k", "text").distinct();
        assertSameRows("SELECT k, text" + all, written(table));
    }

    @Test
    void sorts() {
        DataTable table = lines().sort("k DESC");
        assertSameRows(
                "SELECT row_number() OVER (ORDER BY k DESC, id), *" + all,
                "SELECT row_number() OVER (), * " + written(table));
    }

    @ParameterizedTest
    @EnumSource(JoinType.class)
    void joins(JoinType type) {
        DataTable left = lines();
        String right = parquet(
                "right.parquet", "SELECT 3 * i AS k, md5(i::VARCHAR) AS name FROM range(" + ROWS / 2 + ") t(i)");
        assertSameRows(
                "SELECT id, k, text, name" + all + type + " JOIN '" + right + "' USING (k)",
                written(left.join(small(right), type, "k")));
    }

    @Test
    void carriesARowOf100Megabytes() {
        String file = parquet("row.parquet", """
                SELECT id, id % 2 AS k, repeat('x', if(id = 3, 100000000, 1)) AS text FROM range(9) t(id)""");
        DataTable table = DataTable.parquet(file).map(Line.class, Line.class, line -> line);
        assertSameRows(
                "FROM '" + file + "'",
                written(table.join(table.select("id"), "id").distinct().sort("id")));
    }
}
