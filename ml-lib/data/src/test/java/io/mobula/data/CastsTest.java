package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A cast converts the value of a column, and not the text that a file has for it. */
class CastsTest extends FormatFixture {

    private static final String VALUES = "SELECT 2.5::DOUBLE AS half, true AS flag, 1000::DOUBLE AS power";

    @Test
    void aCastGivesTheSameValueForEachSource() {
        List<DataTable> sources = List.of(
                DataTable.csv(save("in.csv", "half,flag,power\n2.5,TRUE,1e3\n")),
                DataTable.jsonLines(save("in.jsonl", "{\"half\":2.5,\"flag\":true,\"power\":1e3}\n")),
                DataTable.jdbc(Jdbc.url("jdbc:duckdb:"), VALUES),
                DataTable.parquet(parquet("in.parquet", VALUES)));

        var expected = query("SELECT half::INTEGER, flag::VARCHAR, power::VARCHAR FROM (" + VALUES + ")");

        assertAll(sources.stream()
                .map(source -> () -> assertEquals(
                        expected,
                        rows(source.withColumn("half", "half::INTEGER")
                                .withColumn("flag", "flag::VARCHAR")
                                .withColumn("power", "power::VARCHAR")),
                        source.explain())));
    }

    @Test
    void aBooleanOfCsvCanBecomeANumber() {
        DataTable flags = DataTable.csv(save("in.csv", "flag\ntrue\nfalse\n"));

        assertEquals("[[1], [0]]", text(flags.withColumn("flag", "flag::INTEGER")));
    }
}
