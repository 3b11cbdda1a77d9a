package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_FILE;
import static io.mobula.data.TableException.Code.TABLE_NO_FILES;
import static io.mobula.data.TableException.Code.TABLE_SCHEMAS_DIFFER;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import io.mobula.api.spi.FileStamp;
import io.mobula.cluster.Until;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("pipeline")
class CsvTest extends FormatFixture {
    private String read(String text, Csv options) {
        return text(DataTable.csv(save("in.csv", text), options));
    }

    private String read(String text) {
        return read(text, Csv.detect());
    }

    @Test
    void widerRowIsAnErrorOrIsSkippedAndCounted() {
        String text = "a,b\n1,2\n3,4\n5,6,7\n8,9\n";
        assertFails(TABLE_BAD_FILE, () -> read(text), "in.csv, line 4", "skipBadRows");

        assertEquals("[[1, 2], [3, 4], [8, 9]]", read(text, Csv.detect().skipBadRows()));
        assertEquals(1, Csv.detect().skipBadRows().inspect(path("in.csv")).badRows());
    }

    @Test
    void repeatedHeaderIsAnErrorOrIsSkipped() {
        String text = "a,b\nx,y\na,b\nz,w\n";
        assertFails(TABLE_BAD_FILE, () -> read(text), "in.csv, line 3", "repeats the header", "skipBadRows");
        assertEquals("[[x, y], [z, w]]", read(text, Csv.detect().skipBadRows()));
    }

    @Test
    void rowOfUnitsNeedsTheOption() {
        String text = "a,b\nkm,kg\n1,2\n";
        assertFails(TABLE_BAD_FILE, () -> read(text), "line 2", "'km | kg'", "headerRows to 2");
        assertEquals("[[1, 2]]", read(text, Csv.detect().headerRows(2)));
        assertEquals("[[km, kg], [1, 2]]", read(text, Csv.detect().headerRows(1)));
        assertFails(TABLE_BAD_FILE, () -> read("a,b\n,kg\n,mean\nx,1\ny,2\n"), "headerRows to 3");
        assertEquals("[[x, null], [y, 2]]", read("a,b\nx,NA\ny,2\n"));
    }

    @Test
    void lateFractionIsNotRounded() {
        String text = "a,b\n" + "x,1\n".repeat(30_000) + "y,2.6\n";
        assertEquals("[[y, 2.6]]", text(DataTable.csv(save("in.csv", text)).where("a = 'y'")));
        assertFails(TABLE_BAD_FILE, () -> read(text, Csv.detect().type("b", "BIGINT")), "line 30002", "'b'", "'2.6'");
    }

    @Test
    void ambiguousNumberNeedsTheOption() {
        String text = "a;b\nx;1.234\ny;5.678\n";
        assertFails(TABLE_BAD_FILE, () -> read(text), "line 2", "'1.234'", "option decimal");
        assertEquals("[[x, 1234], [y, 5678]]", read(text, Csv.detect().decimal(',')));
        assertEquals("[[x, 1.234], [y, 5.678]]", read(text, Csv.detect().decimal('.')));
    }

    @Test
    void ambiguousDateNeedsTheOptionOrAnotherDate() {
        assertFails(TABLE_BAD_FILE, () -> read("a,b\nx,01/02/2024\n"), "'01/02/2024'", "option dates");
        assertFails(TABLE_BAD_FILE, () -> read("a,b\nx,01.02.2024\n"), "'01.02.2024'", "option dates");
        assertEquals(
                "[[x, 2024-01-02]]", read("a,b\nx,01/02/2024\n", Csv.detect().dates("month-first")));
        assertEquals("[[x, 2024-02-01], [y, 2024-02-13]]", read("a,b\nx,01.02.2024\ny,13.02.2024\n"));
    }

    @Test
    void dateThatDoesNotExistIsNotMoved() {
        assertEquals("[[x, 2023-02-28], [y, 2023-02-29]]", read("a,b\nx,2023-02-28\ny,2023-02-29\n"));
        Csv typed = Csv.detect().type("b", "TIMESTAMP");
        assertEquals("[[x, 2024-02-29 23:59:58]]", read("a,b\nx,2024-02-29 23:59:58\n", typed));
        assertFails(TABLE_BAD_FILE, () -> read("a,b\nx,2024-02-29 24:00:00\n", typed), "line 2", "'b'");
        assertEquals(
                "[[x, 2024-02-01]]", read("a,b\nx,2024-01-02\n", Csv.detect().dates("yyyy-dd-MM")));
    }

    @Test
    void totalsAreSkippedOnlyIfTheyAddUp() {
        assertEquals("[[x, 1], [y, 2]]", read("a,b\nx,1\ny,2\nTotal,3\n"));
        assertEquals("[[x, 1], [y, 2]]", read("a,b\nx,1\ny,2\nTotal: 3\n"));
        assertFails(TABLE_BAD_FILE, () -> read("a,b\nx,1\ny,2\nTotal,70\n"), "line 4", "footerRows");
    }

    @Test
    void readsGermanExportOfSpreadsheet() {
        String text = "Umsätze;;\r\n;;\r\nOrt;Betrag;Tag\r\nKöln €;1.234,50;31.01.2024\r\nUlm;2,25;01.02.2024\r\n";
        String file = save("in.csv", text.getBytes(Charset.forName("windows-1252")));

        assertEquals("[[Köln €, 1234.5, 2024-01-31], [Ulm, 2.25, 2024-02-01]]", text(DataTable.csv(file)));

        CsvReport report = Csv.detect().inspect(file);
        assertEquals("Ort VARCHAR, Betrag DOUBLE, Tag DATE", report.schema().toString());
        assertTrue(
                report.notes().toString().contains("Windows-1252"),
                report.notes().toString());
        assertEquals(text(DataTable.csv(file)), text(DataTable.csv(file, report.options())));
    }

    @Test
    void readsByteOrderMarksHintsAndOldLineEnds() {
        assertEquals("[[ä, 1]]", read("\uFEFFa,b\nä,1"));
        assertEquals("[[ä, 1]]", read("sep=;\na;b\nä;1\n"));
        assertEquals("[[ä, 1]]", read("a|b\rä|1\r"));
        assertEquals("[[ä, 1]]", text(DataTable.csv(save("wide.csv", "\uFEFFa\tb\r\nä\t1\r\n".getBytes(UTF_16LE)))));
    }

    @Test
    void codesKeepTheirDigits() {
        assertEquals(
                "[[01067, 123456789012345678901, null], [20095, 1, 2]]",
                read("zip,id,n\n01067,123456789012345678901,NA\n20095,1,2\n"));
    }

    @Test
    void filesAreMatchedByTheirHeaders() {
        save("in/1.csv", "a,b\nx,1\n");
        save("in/2.csv", "b,a\n2,y\n");
        assertEquals("[[x, 1], [y, 2]]", text(DataTable.csv(path("in"))));

        save("in/3.csv", "a,c\nz,3\n");
        assertFails(TABLE_SCHEMAS_DIFFER, () -> DataTable.csv(path("in")).count(mobula), "3.csv");
    }

    @Test
    void refusesMissingEmptyAndCutFiles() throws IOException {
        assertFails(TABLE_NO_FILES, () -> DataTable.csv(path("*.csv")).count(mobula));
        assertFails(TABLE_BAD_FILE, () -> read(""), "empty");
        assertFails(TABLE_BAD_FILE, () -> read("a,b\nx,1\ny"), "cut off");
        assertFails(TABLE_BAD_FILE, () -> read("a,b\nx,1\ny,\"2"), "never closed");

        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write("a,b\nx,1\n".getBytes(UTF_8));
        }
        assertEquals("[[x, 1]]", text(DataTable.csv(save("whole.csv.gz", packed.toByteArray()))));
        String cut = save("cut.csv.gz", Arrays.copyOf(packed.toByteArray(), packed.size() - 12));
        assertFails(TABLE_BAD_FILE, () -> DataTable.csv(cut).count(mobula), "cut off");
    }

    @Test
    void shardsDoNotCutCellsWithLineBreaks() {
        var text = new StringBuilder("i,note\n");
        for (int i = 0; i < 2000; i++) text.append(i).append(",\"one\n7,two\nthree\"\n");

        assertEquals(
                query("SELECT i, 'one\n7,two\nthree' FROM range(2000) t(i)"),
                rows(DataTable.csv(save("in.csv", text.toString())).shardSize(new Bytes(9000))));
    }

    @Test
    void outputNamedGzIsPacked() throws IOException {
        DataTable table = DataTable.csv(save("in.csv", "a,b\nä,1\n"));

        assertEquals(1, table.writeCsv(mobula, path("out.csv.gz")));
        assertEquals(1, table.writeJsonLines(mobula, path("out.jsonl.gz")));

        try (var in = new GZIPInputStream(Files.newInputStream(folder.resolve("out.csv.gz/part-00000.csv.gz")))) {
            assertEquals("a,b\nä,1\n", new String(in.readAllBytes(), UTF_8).replace("\"", ""));
        }
        assertEquals(
                "[[ä, 1]]",
                query("FROM '" + path("out.jsonl.gz/part-00000.jsonl.gz") + "'").toString());
        assertEquals("[[ä, 1]]", text(DataTable.jsonLines(path("out.jsonl.gz"))));
    }

    @Test
    void onlyChangedAndNewFilesAreSurveyedAgain() throws Exception {
        Path file = Path.of(save("in/1.csv", "a,b\nx,1\n"));
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        Until.holds(
                "the file has settled",
                Duration.ofMinutes(1),
                () -> FileStamp.of(file).isPresent());
        DataTable table = DataTable.csv(path("in"));
        Schema first = table.schema(mobula);
        assertSame(first, table.schema(mobula));

        save("in/2.csv", "a,b\ny,2.6\n");
        assertEquals("[[x, 1.0], [y, 2.6]]", text(table));

        Files.delete(folder.resolve("in/2.csv"));
        Files.setLastModifiedTime(Files.writeString(file, "a,c\nx,1\n"), FileTime.fromMillis(0));
        assertEquals(List.of("a", "c"), table.schema(mobula).names());
    }

    @Test
    void fileThatChangesWhileItIsReadIsAnError() {
        String file = save("in.csv", "a,b\nx,1\n");
        DataTable table = DataTable.csv(file).filter(Row.class, _ -> {
            Files.writeString(Path.of(file), "y,2\n", StandardOpenOption.APPEND);
            return true;
        });

        assertFails(
                TableException.Code.TABLE_FILE_CHANGED,
                () -> table.writeCsv(mobula, path("out")),
                "in.csv",
                "has changed");
        assertFalse(Files.exists(folder.resolve("out")));
    }

    @Test
    void filesOfDifferentTypesKeepTheirValues() {
        save("in/1.csv", "a,b\n1,1\n");
        save("in/2.csv", "a;b\nx;2,6\n");

        assertEquals("[[1, 1.0], [x, 2.6]]", text(DataTable.csv(path("in"))));
    }

    @Test
    void namesOfColumnsAndFilesStayText() {
        save("x=5/n1.csv", "other\nrow\n");
        DataTable table = DataTable.csv(save("x=5/n[1].csv", "x,\"a'\"\"); --\"\n1,b\n"));

        assertEquals(List.of("x", "a'\"); --"), table.schema(mobula).names());
        assertEquals(1, table.writeCsv(mobula, path("it's [out]")));
        assertEquals("[[1, b]]", text(DataTable.csv(path("it's [out]")).select("x", "a'\"); --")));
    }

    @Test
    @Tag("slow")
    void readsAndWritesRowOf100Megabytes() {
        DataTable table = DataTable.csv(save("in.csv", "a,b\nx,y\nz," + "w".repeat(100_000_000) + "\n"));

        assertEquals(2, table.writeCsv(mobula, path("csv")));
        assertEquals(2, DataTable.csv(path("csv")).taskMemory(Bytes.gibi(2)).writeJsonLines(mobula, path("out")));

        assertEquals(
                "[[x, 1], [z, 100000000]]",
                text(DataTable.jsonLines(path("out")).withColumn("b", "length(b)")));
    }

    @Test
    void copiesOnlyTheCellsThatNeedNoConversion() {
        save("in/a.csv", "n;x;day;note\n1;1.5;2024-01-02;5\" disk\n\"-2\";.25;2024-01-03;\"ü;\"\"\"\n");
        save("in/b.csv", "n;x;day;note\n\" 3\";1,25;31.01.2024;NA\nNA;2.000,5;2024-02-01;\"\"\n");

        assertEquals(
                "[[1, 1.5, 2024-01-02, 5\" disk], [-2, 0.25, 2024-01-03, ü;\"],"
                        + " [3, 1.25, 2024-01-31, NA], [null, 2000.5, 2024-02-01, ]]",
                text(DataTable.csv(path("in"))));
    }

    @Test
    void readsWhatItWrites() {
        assertEquals(4, DataTable.parquet(parquet("in.parquet", AWKWARD)).writeCsv(mobula, path("out")));

        assertEquals(query(AWKWARD), rows(DataTable.csv(path("out"))));
        assertEquals(query(AWKWARD), query("FROM read_csv('" + path("out/*.csv") + "', allow_quoted_nulls = false)"));
    }
}
