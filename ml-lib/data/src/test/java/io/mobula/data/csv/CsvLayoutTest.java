package io.mobula.data.csv;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.mobula.data.Csv;
import io.mobula.data.CsvReport;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Delimiters, titles, headers and footers, as {@code docs/tables.md} describes them. */
class CsvLayoutTest extends CsvFixture {

    private static final Csv DETECT = Csv.detect();
    private static final String TABLE = "[a, b] [[x, 1], [y, 2]]";

    /** The file, the options, the table, and a part of the warning. */
    static List<Arguments> layouts() {
        return List.of(
                arguments(" a , b \n x , 1\n \"y\" ,2 \n", DETECT, TABLE, null),
                arguments("a:b\nx:1\ny:2", DETECT.delimiter(':'), TABLE, null),
                arguments("a\tb\nx\t1\ny\t2\n", Csv.of(Map.of("delimiter", "\\t")), TABLE, null),
                arguments("a,b\n'x,''y',1\n", DETECT.quote("'"), "[a, b] [[x,'y, 1]]", null),
                arguments("a,b\n\"x,1\n", DETECT.quote("none"), "[a, b] [[\"x, 1]]", null),
                arguments("a\nx, y\nz\nw\n", DETECT.delimiter(';'), "[a] [[x, y], [z], [w]]", null),
                arguments("a\nx\ny;z\nw\n", DETECT, "[a] [[x], [y;z], [w]]", null),
                arguments("a,b\n", DETECT, "[a, b] []", null),
                // Empty cells
                arguments("a,b\n\"\",1\n,2\n", DETECT, "[a, b] [[, 1], [null, 2]]", null),
                arguments("\"a\",\"b\"\n\"\",\"1\"\n\"\",2\n", DETECT, "[a, b] [[null, 1], [, 2]]", null),
                arguments("a,b\nx,1\n\n,\ny,2\n", DETECT, TABLE, "line 3: skipped 2 rows without values"),
                arguments("a,b\nx,1\n\n", DETECT.keepEmptyRows(), "[a, b] [[x, 1], [null, null]]", null),
                arguments("a,b\nx,1,,\"\"\ny,2,\n", DETECT, TABLE, null),
                arguments("a,b,\nx,1,\ny,2\n", DETECT, TABLE, "empty columns without names"),
                arguments("a,b,\nx,1,z\n", DETECT, "[a, b, column3] [[x, 1, z]]", null),
                arguments(",b\n0,x\n1,y\n", DETECT, "[column1, b] [[0, x], [1, y]]", null),
                // Titles
                arguments("Sales\na,b\nx,1\ny,2\n", DETECT, TABLE, "skipped 1 row above the table"),
                arguments("Towns\n\na,b\nx,y\n", DETECT, "[a, b] [[x, y]]", "skipped 2 rows above the table"),
                arguments("Sales\n\na,b\nx,1\ny,2\n", DETECT, TABLE, "skipped 2 rows above the table"),
                arguments("#made by a,b,c\n#on Monday\na,b\nx,1\ny,2\n", DETECT, TABLE, "skipped 2 rows above"),
                arguments("#id,b\nx,1\n", DETECT, "[#id, b] [[x, 1]]", null),
                arguments("#,b\n1,x\n", DETECT, "[#, b] [[1, x]]", null),
                arguments("Bank,Giro\n\na,b,c\nx,1,2\n", DETECT, "[a, b, c] [[x, 1, 2]]", "skipped 2 rows above"),
                arguments("p;q;r\ns;t;u\nv;w;z\na,b\nx,1\ny,2\n", DETECT.titleRows(3), TABLE, null),
                // Headers
                arguments("x,1\ny,2\n", DETECT.withoutHeader(), "[column1, column2] [[x, 1], [y, 2]]", null),
                arguments("\nx,1\ny,2\n", DETECT.withoutHeader().names("a", "b"), TABLE, "skipped 1 row above"),
                arguments(
                        ",\nx,1\n",
                        DETECT.withoutHeader().keepEmptyRows(),
                        "[column1, column2] [[null, null], [x, 1]]",
                        null),
                arguments("n,n\nx,1\ny,2\n", DETECT.names("a", "b"), TABLE, null),
                arguments("a,7\nx,1\n", DETECT.withHeader(), "[a, 7] [[x, 1]]", null),
                arguments("a,2024\nx,1\n", DETECT, "[a, 2024] [[x, 1]]", null),
                arguments("a,b\nx,none\ny,2\n", DETECT.nulls("none"), "[a, b] [[x, null], [y, 2]]", null),
                arguments("a,b\nx,kg\ny,2\n", DETECT.type("b", "TEXT"), "[a, b] [[x, kg], [y, 2]]", null),
                arguments("a,b\nx,-\ny,2\n", DETECT, "[a, b] [[x, -], [y, 2]]", null),
                // Footers
                arguments(
                        "a,b\nx,1\ny,2\nThe,very,end\n\nof it\n", DETECT.footerRows(2), TABLE, "line 5: skipped 1 row"),
                arguments("a,b\nx,1\nTotal,1\n", DETECT.footerRows(0), "[a, b] [[x, 1], [Total, 1]]", null),
                arguments("a,b\nx,1\ny,2\nGrand total,3\n", DETECT, TABLE, "line 4: skipped the totals"),
                arguments("a,b\nx,1\ny,2\nz,3\n", DETECT, "[a, b] [[x, 1], [y, 2], [z, 3]]", null),
                arguments("a,b\nx,1\ny,2\nz,3\n,6\n", DETECT, "[a, b] [[x, 1], [y, 2], [z, 3], [null, 6]]", "kept"),
                arguments("a,b\nx,1\nbad\n\"p\"q,3\ny,2\n", DETECT.skipBadRows(), TABLE, "skipped 2 rows like this"));
    }

    @ParameterizedTest
    @MethodSource("layouts")
    void onlyTheTableIsReadAndAllThatIsSkippedIsReported(String file, Csv options, String table, @Nullable String note)
            throws IOException {
        Table read = read(file, options);

        assertEquals(table, read.text());
        read.assertNote(note);
    }

    static List<Arguments> unclearFiles() {
        return List.of(
                arguments("a,b;c\nx,y;z\n", DETECT, "both ',' and ';' could separate"),
                arguments(
                        "tags\nred;green\nblue;white\n",
                        DETECT,
                        "'tags' can be a title, or the header of a single column"),
                arguments("x,1\ny,2\n", DETECT, "line 1: the row 'x | 1' should be the header"),
                arguments("x,2024-01-31\ny,01/13/2024\n", DETECT, "should be the header"),
                arguments("Place,,Sales\ntown,zip,sum\nUlm,1,2\n", DETECT, "could be the header"),
                arguments("\"a\"b,c\nx,1\n", DETECT.delimiter(','), "line 1: cell 1 has text after its closing quote"),
                arguments(
                        "a,b\nx,\"1\"2\"\n", DETECT.delimiter(','), "line 2: cell 2 has text after its closing quote"),
                arguments("a,A\nx,1\n", DETECT, "two columns are named 'A'"),
                arguments("column2,,c\nx,1,2\n", DETECT, "two columns would be named column2"),
                arguments("abcd\0,b\nx,1\n", DETECT, "the header is not text"),
                arguments("a,b\nx,1\n", DETECT.names("a"), "the row has 2 cells, but the option names has 1"),
                arguments("a,b\nx,1\n", DETECT.headerRows(3), "fewer rows than the option headerRows"),
                arguments("\n".repeat(200) + "a,b\n", DETECT, "line 201: no header was found"),
                arguments("a,b\n", DETECT.titleRows(1), "it is empty"),
                arguments(
                        "a\nx\ny,z\nw\n",
                        DETECT.titleRows(0),
                        "line 3: the row 'y | z' has 2 cells, but the table has 1 column."),
                arguments("a,\"b\nc\"\nx,\"1\r2\r\n3\"\ny\nz,4\n", DETECT, "line 6: the row 'y' has 1 cell,"),
                arguments("a,b\nx,1\nTotal,1\n", DETECT, "line 3: the last row 'Total | 1' has the label of totals"),
                arguments("a,b\nx,1\ny,-1\nTotal,0\n", DETECT, "do not prove"),
                arguments("a,b\nx,1\ny,2\nTotal", DETECT, "do not prove"));
    }

    @ParameterizedTest
    @MethodSource("unclearFiles")
    void anUnclearFileIsRefusedWithItsLine(String file, Csv options, String refusal) {
        assertRefused(refusal, () -> read(file, options));
    }

    @Test
    void anEmptyFileAmongOthersIsSkippedWithAWarning() throws IOException {
        Files.writeString(folder.resolve("1.csv"), "\n");
        Files.writeString(folder.resolve("2.csv"), "a,b\nx,1\ny,2\n");

        Table table = read(folder, DETECT);

        assertEquals(TABLE, table.text());
        table.assertNote("1.csv: skipped, because it is empty");
    }

    @Test
    void aReportHasOnlyTheOptionsOnWhichAllFilesAgree() throws IOException {
        Files.writeString(folder.resolve("1.csv"), "n;day\n0,5;13/01/2024\nx;13/01/2024\n");
        Files.writeString(folder.resolve("2.csv"), "n;day\n1.5;14/01/2024\nwide;;row\n");

        CsvReport report = DETECT.type("n", "DOUBLE").skipBadRows().inspect(folder.toString());

        assertEquals(
                DETECT.delimiter(';')
                        .dates("day-first")
                        .skipBadRows()
                        .type("n", "DOUBLE")
                        .type("day", "DATE"),
                report.options());
        assertEquals(List.of(2L, 2L), List.of(report.rows(), report.badRows()));
    }

    @Test
    void optionsOfACatalogMayBeText() {
        Csv typed = DETECT.titleRows(2).withoutHeader().nulls("-").keepEmptyRows();
        Csv texts = Csv.of(Map.of("titleRows", "2", "header", "false", "nulls", "-", "keepEmptyRows", "true"));

        assertEquals(typed, texts);
        assertEquals(typed.hashCode(), texts.hashCode());
        assertNotEquals(typed, texts.skipBadRows());
    }

    static List<Arguments> wrongOptions() {
        return List.of(
                arguments(Map.of("delimeter", ";"), "Did you mean 'delimiter'?"),
                arguments(Map.of("delimiter", "ab"), "delimiter must be one ASCII sign"),
                arguments(Collections.singletonMap("delimiter", null), "not 'null'"),
                arguments(Map.of("delimiter", "'", "quote", "'"), "must differ"),
                arguments(Map.of("encoding", "klingon"), "encoding must be"),
                arguments(Map.of("titleRows", -1), "titleRows must be"),
                arguments(Map.of("footerRows", 10_001), "footerRows must be"),
                arguments(Map.of("headerRows", 0), "headerRows must be"),
                arguments(Map.of("headerRows", 2, "header", false), "needs a header"),
                arguments(Map.of("header", "yes"), "true or false"),
                arguments(Map.of("names", Map.of("a", "b")), "a list of names"),
                arguments(Map.of("decimal", ";"), "a point or a comma"),
                arguments(Map.of("dates", "MM/yyyy"), "dates must be"),
                arguments(Map.of("dates", "dd/MM/yyyy hh:mm"), "dates must be"),
                arguments(Map.of("types", "DATE"), "a map from columns to types"));
    }

    @ParameterizedTest
    @MethodSource("wrongOptions")
    void aWrongOptionIsRefusedByItsName(Map<String, ?> options, String part) {
        var refusal = assertThrows(IllegalArgumentException.class, () -> Csv.of(options));

        assertTrue(String.valueOf(refusal.getMessage()).contains(part), refusal::toString);
    }
}
