package io.mobula.data;

import static io.mobula.data.TableException.Code.TABLE_BAD_FILE;
import static io.mobula.data.TableException.Code.TABLE_NO_FILES;
import static io.mobula.data.TableException.Code.TABLE_SCHEMAS_DIFFER;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.api.resource.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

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
    void readsWhatItWrites() {
        assertEquals(4, DataTable.parquet(parquet("in.parquet", AWKWARD)).writeCsv(mobula, path("out")));

        assertEquals(
                query(AWKWARD), rows(DataTable.csv(path("out"), Csv.detect().keepEmptyRows())));
        assertEquals(query(AWKWARD), query("FROM read_csv('" + path("out/*.csv") + "', allow_quoted_nulls = false)"));
    }
}
