package io.mobula.data.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.data.Csv;
import io.mobula.data.plan.Limits;
import io.mobula.data.sql.Session;
import io.mobula.data.sql.Sql;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Encodings, quotes and buffers do not change the text of a cell. */
class CsvBytesTest extends CsvFixture {

    @ParameterizedTest
    @CsvSource(textBlock = """
            UTF-8,        mark,   ü😀
            UTF-8,        none,   ü\uFFFD
            UTF-8,        option, ü😀
            UTF-16LE,     mark,   ü😀
            UTF-16BE,     mark,   ü😀
            UTF-16LE,     none,   ü😀
            UTF-16BE,     none,   ü😀
            UTF-32LE,     mark,   ü😀
            UTF-32BE,     mark,   ü😀
            windows-1252, none,   Größe €
            windows-1251, option, Москва
            Shift_JIS,    option, ポ表
            """)
    void aFileIsReadInItsEncodingAlsoIfItIsPacked(Charset charset, String hint, String word) throws IOException {
        String cell = word.repeat(3) + "x";
        String text = (hint.equals("mark") ? "\uFEFF" : "") + "a|b\n" + (cell + "|1\n").repeat(2_000);
        Csv options = hint.equals("option") ? Csv.detect().encoding(charset) : Csv.detect();
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(text.getBytes(charset));
        }

        for (byte[] bytes : List.of(text.getBytes(charset), packed.toByteArray())) {
            Table table = read(bytes, options);
            assertEquals(List.of("a", "b"), table.schema().names());
            assertEquals(2_000, table.rows().size());
            assertEquals(
                    List.of(List.of(cell, "1")),
                    table.rows().stream().distinct().toList());
        }
    }

    @Test
    void aByteOrderMarkCountsMoreThanTheOption() throws IOException {
        assertEquals(
                "[a, b] [[ü, 1]]",
                read("\uFEFFa,b\nü,1\n", Csv.detect().encoding(ISO_8859_1)).text());
    }

    @Test
    void bytesThatWouldBecomeOtherLettersAreRefused() {
        Csv detect = Csv.detect();
        byte[] russian = "a,b\nМосква,1\n".getBytes(Charset.forName("windows-1251"));
        byte[] western = "a,b\nKöln,1\n".getBytes(ISO_8859_1);
        byte[] mixed = "a,b\nKÃ¶ln,1\nKöln,2\n".getBytes(ISO_8859_1);
        byte[] wide = "\uFEFFa,b\nx,1\n".getBytes(UTF_16LE);

        assertRefused("neither UTF-8 nor Western European", () -> read(russian, detect));
        assertRefused("is not UTF-8", () -> read(western, detect.encoding(UTF_8)));
        assertRefused("line 3: this line is not UTF-8, but line 2 is", () -> read(mixed, detect));
        assertRefused("the file is UTF-8, but", () -> read("a,b\nKöln,1\n", detect.encoding(ISO_8859_1)));
        assertRefused("is not UTF-16LE", () -> read(Arrays.copyOf(wide, wide.length - 1), detect));
    }

    @Test
    void anArchiveIsNamedAndNotReadAsText() throws IOException {
        var archive = new ByteArrayOutputStream();
        try (var out = new ZipOutputStream(archive)) {
            out.putNextEntry(new ZipEntry("sheet.xml"));
        }

        assertRefused("a ZIP archive or an Excel workbook", () -> read(archive.toByteArray(), Csv.detect()));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {", \\n 1", "; \\r\\n 2", "| \\r 3"})
    void awkwardCellsThatDuckDbHasWrittenComeBackUnchanged(String delimiter, String lineEnd, int seed)
            throws IOException {
        String cell =
                "list_transform(range((hash(i, %1$d) %% 9)::INTEGER), lambda n: ['\"', ',', ';', '|', ' ', chr(9),"
                        + " chr(10), chr(13), 'x', 'ü', '😀', '\\'][1 + (hash(i, n, %1$d) %% 12)::INTEGER]).array_to_string('')";
        String rows = "SELECT i::VARCHAR AS id, " + cell.formatted(seed) + " AS a, " + cell.formatted(seed + 10)
                + " AS b FROM range(4000) t(i)";
        Path file = folder.resolve("in.csv");
        try (Session session = Session.open(Limits.DEFAULT.memoryBytes())) {
            session.execute("COPY (%s) TO %s (DELIMITER '%s', NEW_LINE '%s', FORCE_QUOTE (a, b))"
                    .formatted(rows, Sql.text(file.toString()), delimiter, lineEnd));

            assertEquals(session.rows(rows), read(file, Csv.detect()).rows());
        }
    }

    @Test
    void aRowMayBeLongerAndWiderThanTheBuffers() throws IOException {
        List<String> names = IntStream.range(0, 40).mapToObj(i -> "c" + i).toList();
        List<String> cells = names.stream()
                .map(name -> name.repeat(name.equals("c7") ? 600_000 : 2))
                .toList();
        String line = cells.stream().collect(Collectors.joining("\",\"", "\"", "\"\n"));

        assertEquals(
                List.of(cells, cells),
                read(String.join(",", names) + "\n" + line + line, Csv.detect()).rows());
    }
}
