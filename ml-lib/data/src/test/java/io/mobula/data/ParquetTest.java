package io.mobula.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ParquetTest extends TableFixture {
    @Test
    void readsChangesAndWritesRowsInTheirOrder() {
        parquet("in/a.parquet", "SELECT i FROM range(5000) t(i)");
        parquet("in/b.parquet", "SELECT i FROM range(5000, 9000) t(i)");
        DataTable table = DataTable.parquet(path("in")).where("i % 3 = 0").withColumn("twice", "2 * i");

        assertEquals(3000, table.writeParquet(mobula, path("out")));

        assertEquals(
                query("SELECT i, 2 * i FROM range(0, 9000, 3) t(i)"), query("FROM '" + path("out/*.parquet") + "'"));
        assertEquals(3000, table.count(mobula));
        assertEquals("i BIGINT, twice BIGINT", table.schema(mobula).toString());
    }

    @Test
    void docsListEveryCode() throws IOException {
        assertEquals(
                Stream.of(TableException.Code.values()).map(Enum::name).toList(),
                Files.readAllLines(Path.of("../../docs/errors.md")).stream()
                        .filter(line -> line.startsWith("| `TABLE_"))
                        .map(line -> line.split("`", -1)[1])
                        .toList());
    }
}
