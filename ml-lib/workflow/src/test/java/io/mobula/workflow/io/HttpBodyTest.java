package io.mobula.workflow.io;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.workflow.Content;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JDK's own encoders make the bodies. */
class HttpBodyTest {
    private static final String TEXT = "Grüße ".repeat(100);

    private static byte[] pack(byte[] plain, String how) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, how.equals("raw"));
                OutputStream out = how.equals("gzip")
                        ? new GZIPOutputStream(packed)
                        : new DeflaterOutputStream(packed, deflater)) {
            out.write(plain);
        }
        return packed.toByteArray();
    }

    private static String read(byte[] body, String coding, String type) throws IOException {
        var headers = Map.of("content-encoding", List.of(coding), "content-type", List.of(type));
        return HttpBody.text(HttpBody.read(new ByteArrayInputStream(body), headers), headers);
    }

    @ParameterizedTest
    @CsvSource({
        "gzip,gzip",
        "X-GZIP,gzip",
        "deflate,zlib",
        "deflate,raw",
        "'deflate , identity, gzip',zlib gzip",
        "'UTF-8,gzip',gzip"
    })
    void codingsAreUndoneFromTheLastToTheFirst(String header, String applied) throws IOException {
        byte[] body = TEXT.getBytes(UTF_8);
        for (String how : applied.split(" ", -1)) body = pack(body, how);
        assertEquals(TEXT, read(body, header, "text/plain"));
    }

    @ParameterizedTest
    @CsvSource({"gzip,gzip", "deflate,zlib", "deflate,raw"})
    void aBodyThatWasCutFails(String header, String applied) throws IOException {
        byte[] whole = pack(TEXT.getBytes(UTF_8), applied);
        for (int length = 1; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThrows(IOException.class, () -> read(cut, header, "text/plain"), length + " bytes");
        }
    }

    @Test
    void anUnknownCodingKeepsItsBytesAndIsNoText() throws IOException {
        Map<String, List<String>> headers = Map.of("content-encoding", List.of("gzip", "br"));
        Content body = HttpBody.read(new ByteArrayInputStream(new byte[] {65, 66}), headers);
        assertArrayEquals(new byte[] {65, 66}, body.bytes());
        assertTrue(assertThrows(IllegalStateException.class, () -> HttpBody.text(body, headers))
                .getMessage()
                .contains("compressed with br"));
        assertEquals("", read(new byte[0], "br", "text/plain"));
    }

    @Test
    void aTextHasItsDeclaredCharsetAndIsNeverGuessed() throws IOException {
        byte[] latin = TEXT.getBytes(ISO_8859_1);
        assertEquals(TEXT, read(latin, "", "text/plain; Charset=\"iso-8859-1\""));
        assertThrows(IllegalStateException.class, () -> read(latin, "", "text/plain"));
        assertThrows(IllegalStateException.class, () -> read(latin, "", "text/plain; charset=klingon"));
    }
}
