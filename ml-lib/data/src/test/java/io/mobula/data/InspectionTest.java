package io.mobula.data;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Tests {@code show}, {@code schema} and {@code explain}. */
class InspectionTest extends FormatFixture {
    private static String shown(DataTable table, int rows) {
        PrintStream before = System.out;
        var text = new ByteArrayOutputStream();
        System.setOut(new PrintStream(text, true, UTF_8));
        try {
            table.show(mobula, rows);
        } finally {
            System.setOut(before);
        }
        return text.toString(UTF_8);
    }

    @Test
    @ResourceLock(Resources.SYSTEM_OUT)
    void showPrintsTheFirstRowsAndCutsLongCells() {
        DataTable table = DataTable.parquet(
                parquet("in.parquet", "FROM (VALUES (1, repeat('x', 50)), (2, NULL), (3, 'c')) t(id, note)"));

        assertEquals("""
                id       note
                INTEGER  VARCHAR
                1        %s...
                2        NULL
                (2 rows, and there are more)
                """.formatted("x".repeat(37)), shown(table, 2));
        assertEquals("id\nINTEGER\n(0 rows)\n", shown(table.where("id > 3").select("id"), 2));
    }

    @Test
    void explainListsTheOperatorsWithoutReading() {
        String missing = path("missing.parquet");

        assertEquals(
                List.of("read Parquet " + missing, "where id > 1", "sort by id DESC", "limit 3"),
                DataTable.parquet(missing)
                        .where("id > 1")
                        .sort("id DESC")
                        .limit(3)
                        .explain()
                        .lines()
                        .toList());
    }

    @Test
    void namesInJsonStayText() {
        String name = "a'\"); --";
        save("x=5/n1.jsonl", "{\"other\":1}\n");
        DataTable table = DataTable.jsonLines(save("x=5/n[1].jsonl", "{\"x\":1,\"a'\\\"); --\":\"b\"}\n"));

        assertEquals(List.of("x", name), table.schema(mobula).names());
        assertEquals(
                "[[1, b]]", text(table.distinct().join(table.select(name), name).select("x", name)));
    }
}
