package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_COLUMN;
import static io.mobula.data.TableException.Code.TABLE_BAD_FILE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.mobula.api.resource.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The types of JSON Lines. And the rows, types and lines of a text file do not depend on how it is divided. */
class TextShardsTest extends FormatFixture {

    private static final int ROWS = 60;
    private static final Bytes SMALL = new Bytes(250);

    private static String lines(IntFunction<String> line) {
        return IntStream.range(0, ROWS).mapToObj(line).collect(Collectors.joining());
    }

    private static byte[] packed(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void eachRowOfCsvIsInOneShardAndTheFooterInNone(String end) {
        String rows = lines(i -> i + ",\"a" + end + "\"\"b\"" + end + (i % 7 == 0 ? end + "bad" + end : ""));
        String footer = "The end" + end + "x".repeat(300) + end + "of the file" + end;
        DataTable table = DataTable.csv(
                        save("in.csv", "n,note" + end + rows + footer),
                        Csv.detect().delimiter(',').footerRows(3).skipBadRows())
                .shardSize(SMALL);

        assertEquals(query("SELECT range, 'a" + end + "\"b' FROM range(" + ROWS + ")"), rows(table));
        assertEquals(ROWS, table.count(mobula));
    }

    @Test
    void theLastShardDecidesAboutTheSpellingOfTheFirst() {
        String file = save(
                "in.csv", "k;n;day\n" + lines(_ -> "x;1.000;01/02/2024\n") + "y;0,5;13/02/2024\nTotal;60.000,5;\n");

        assertEquals(
                "[[x, 1000.0, 2024-02-01], [y, 0.5, 2024-02-13]]",
                text(DataTable.csv(file).shardSize(new Bytes(500)).distinct().sort("k")));
    }

    @Test
    void anErrorInALaterShardNamesTheLineOfTheFile() {
        String start = "n,note\n" + lines(i -> i + ",\"ü\nb\"\n");
        String line = "line " + (2 + 2 * ROWS) + ":";
        DataTable wide = DataTable.csv(save("wide.csv", start + "1,2,3\n4,5\n"));
        DataTable unfit = DataTable.csv(
                save("unfit.csv", start + "0.5,x\n4,5\n"), Csv.detect().type("n", "BIGINT"));
        DataTable mixed = DataTable.csv(
                save("mixed.csv", (new String(start.getBytes(UTF_8), ISO_8859_1) + "1,ü\n").getBytes(ISO_8859_1)));

        for (DataTable table : List.of(wide, unfit, mixed))
            assertFails(TABLE_BAD_FILE, () -> rows(table.shardSize(SMALL)), line);
    }

    @Test
    void filesThatCannotBeEnteredInTheMiddleHaveEachRowOnce() throws IOException {
        String csv = "n\n" + lines(i -> i + "\n");
        String json = lines(i -> "{\"n\":" + i + "}\n");
        var expected = query("FROM range(" + ROWS + ")");

        assertEquals(
                expected, rows(DataTable.csv(save("in.csv.gz", packed(csv))).shardSize(new Bytes(6))));
        assertEquals(
                expected,
                rows(DataTable.csv(save("in.csv", csv.getBytes(UTF_16))).shardSize(new Bytes(120))));
        assertEquals(
                expected,
                rows(DataTable.jsonLines(save("in.jsonl", json.getBytes(UTF_16)))
                        .shardSize(new Bytes(400))));
    }

    @Test
    void jsonHasTheKeysAndTypesOfAllShardsAndFiles() {
        save(
                "in/1.jsonl",
                "\uFEFF" + lines(i -> "{\"n\":" + i + ",\"o\":" + (i < 50 ? "null" : "{\"l\":[1]}") + "}\r\n\r\n"));
        save("in/2.jsonl", "{\"o\":{\"m\":true,\"l\":[0.5]},\"n\":60}");

        assertEquals(
                query("SELECT range, CASE WHEN range = 60 THEN {l: [0.5::DOUBLE], m: true} WHEN range >= 50 THEN"
                                + " {l: [1], m: NULL} END::VARCHAR FROM range(61)")
                        .toString(),
                text(DataTable.jsonLines(path("in")).shardSize(new Bytes(400))));
    }

    @Test
    void kindsThatDifferBetweenShardsAreReportedWithTheirLine() {
        save("in/1.jsonl", lines(_ -> "{\"o\":{\"n\":1}}\n"));
        save("in/2.jsonl", lines(_ -> "{\"o\":null}\n") + "{\"o\":{\"n\":\"x\"}}\n");

        assertFails(
                TABLE_BAD_FILE,
                () -> DataTable.jsonLines(path("in")).shardSize(new Bytes(400)).count(mobula),
                "2.jsonl, line 61: in 'o.n'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            null                        | null          | VARCHAR         | [[null], [null]]
            "2024-01-31"                | "\\u00fc\\""  | VARCHAR         | [[2024-01-31], [ü"]]
            NaN                         | -Infinity     | DOUBLE          | [[nan], [-inf]]
            9007199254740993            | 0.5           | DECIMAL(38,1)   | [[9007199254740993.0], [0.5]]
            1e999                       | null          | VARCHAR         | [[1e999], [null]]
            [18446744073709551616,null] | []            | DECIMAL(38,0)[] | [[[18446744073709551616, NULL]], [[]]]
            []                          | null          | VARCHAR[]       | [[[]], [null]]
            {}                          | null          | VARCHAR         | [[{}], [null]]
            [{"a":true}]                | [{"b":[1]}]   | STRUCT(a BOOLEAN, b BIGINT[])[] | [[[{'a': true, 'b': NULL}]], [[{'a': NULL, 'b': [1]}]]]
            """)
    void aKeyOfJsonGetsATypeThatKeepsItsValues(String first, String second, String type, String values) {
        DataTable table = DataTable.jsonLines(save("in.jsonl", "{\"v\":" + first + "}\n{\"v\":" + second + "}\n"));

        assertEquals("v " + type, table.schema(mobula).toString());
        assertEquals(values, text(table));
    }

    @Test
    void aKeyThatIsNamedAsTextKeepsItsJson() {
        List<String> values = List.of("{\"a\":[1.10,null,\"x\"],\"A\":{}}", "[12345678901234567890.5]", "true", "1e2");
        String file = save(
                "in.jsonl",
                values.stream().map(value -> "{\"v\":" + value + "}\n").collect(Collectors.joining()));

        assertEquals(values, DataTable.jsonLines(file, "v").toList(mobula, String.class));

        String plain = save("plain.jsonl", "{\"v\":1}\n");
        assertFails(TABLE_BAD_COLUMN, () -> DataTable.jsonLines(plain, "V").count(mobula), "is spelled v");
        assertFails(TABLE_BAD_COLUMN, () -> DataTable.jsonLines(plain, "w").count(mobula), "no column 'w'");
    }

    @Test
    void aLineOfJsonMayBeLongerThanTheBuffer() {
        String text = "ü".repeat(100_000);
        String file = save("in.jsonl", "{\"v\":\"a\"}\n{\"v\":\"" + text + "\"}\n{\"v\":\"b\"}");

        assertEquals(List.of("a", text, "b"), DataTable.jsonLines(file).toList(mobula, String.class));
    }

    static List<Arguments> unclearJson() {
        String manyKeys = IntStream.rangeClosed(0, 2_000)
                .mapToObj(i -> "\"k" + i + "\":1")
                .collect(Collectors.joining(",", "{\"o\":{", "}}"));
        return List.of(
                arguments("{\"a\":1,\"a\":2}", "Duplicate"),
                arguments(
                        "{\"a\":1}\n{\"A\":2}",
                        "line 2: the key 'A' is empty, or differs from another one only in case"),
                arguments("{\"\":1}", "the key '' is empty"),
                arguments("{\"a\":1} {\"a\":2}", "more than one value"),
                arguments("{\"a\":[1,true]}", "in 'a[]', the value 'true' is of the kind boolean"),
                arguments("{\"a\":" + "[".repeat(101) + "]".repeat(101) + "}", "line 1: it is not JSON"),
                arguments(manyKeys, "more than 2000 different keys"));
    }

    @ParameterizedTest
    @MethodSource("unclearJson")
    void jsonThatWouldLoseAValueIsRefused(String text, String cause) {
        assertFails(
                TABLE_BAD_FILE,
                () -> DataTable.jsonLines(save("in.jsonl", text)).count(mobula),
                cause);
    }
}
