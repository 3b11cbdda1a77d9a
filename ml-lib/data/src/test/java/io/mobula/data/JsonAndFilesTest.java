package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_FILE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.api.resource.Bytes;
import org.junit.jupiter.api.Test;

class JsonAndFilesTest extends FormatFixture {
    @Test
    void lateKeysAndFractionsAreKept() {
        String file = save("in.jsonl", "{\"n\":1}\n".repeat(3000) + "\n{\"n\":2.6,\"o\":{\"l\":[1,2]}}");
        DataTable table = DataTable.jsonLines(file).shardSize(new Bytes(9000));

        assertEquals(3001, table.count(mobula));
        assertEquals("[[2.6, {'l': [1, 2]}]]", text(table.where("n > 1")));
    }

    @Test
    void longNumbersKeepTheirDigits() {
        assertEquals(
                "[[123456789012345678901234]]",
                text(DataTable.jsonLines(save("in.jsonl", "{\"n\":123456789012345678901234}\n"))));
    }

    @Test
    void mixedKindsAreAnErrorUnlessReadAsText() {
        String file = save("in.jsonl", "{\"n\":1}\n{\"n\":\"x\"}\n");

        assertFails(TABLE_BAD_FILE, () -> DataTable.jsonLines(file).count(mobula), "line 2", "'n'", "'x'");
        assertEquals("[[1], [x]]", text(DataTable.jsonLines(file, "n")));
    }

    @Test
    void refusesCutLinesAndArrays() {
        String cut = save("cut.jsonl", "{\"n\":1}\n{\"n\":");
        String array = save("array.json", "[{\"n\":1}]");

        assertFails(TABLE_BAD_FILE, () -> DataTable.jsonLines(cut).count(mobula), "line 2", "cut off");
        assertFails(TABLE_BAD_FILE, () -> DataTable.jsonLines(array).count(mobula), "one object");
    }

    @Test
    void readsTheJsonThatItWrites() {
        assertEquals(4, DataTable.parquet(parquet("in.parquet", AWKWARD)).writeJsonLines(mobula, path("out")));

        assertEquals(query(AWKWARD), rows(DataTable.jsonLines(path("out"))));
    }

    @Test
    void eachWholeFileIsOneRow() {
        String first = save("in/a's [1].png", new byte[] {0, -1});
        String second = save("in/b.png", new byte[0]);

        assertEquals(
                "[[" + first + ", 2, 00FF], [" + second + ", 0, ]]",
                text(DataTable.files(path("in/*.png")).withColumn("bytes", "hex(bytes)")));
    }
}
