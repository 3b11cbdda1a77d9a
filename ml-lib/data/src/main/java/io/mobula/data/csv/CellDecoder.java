package io.mobula.data.csv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.data.text.TextFile;
import io.mobula.data.text.TextFiles;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;

/** Turns the bytes of cells into text. If the encoding is unknown, bytes that are not UTF-8 are Windows-1252. */
final class CellDecoder {
    static final Charset WESTERN = Charset.forName("windows-1252");

    /** Western words have few accented letters in a row. Other scripts consist of such bytes. */
    private static final int MAX_WESTERN_RUN = 3;

    private static final char REPLACEMENT = 0xFFFD;

    private final TextFile file;
    private long utf8Line;
    private long otherLine;

    CellDecoder(TextFile file) {
        this.file = file;
    }

    /** The first line with a letter beyond ASCII in UTF-8, or 0. */
    long utf8Line() {
        return utf8Line;
    }

    /** The first line that is not UTF-8, or 0. */
    long otherLine() {
        return otherLine;
    }

    String decode(byte[] bytes, int from, int to, long line) {
        int all = 0;
        for (int i = from; i < to; i++) all |= bytes[i];
        if (all >= 0) return new String(bytes, from, to - from, ISO_8859_1);
        String text = new String(bytes, from, to - from, UTF_8);
        boolean isUtf8 = text.indexOf(REPLACEMENT) < 0 || isUtf8(bytes, from, to);
        if (isUtf8 && utf8Line == 0) utf8Line = line;
        if (!isUtf8 && otherLine == 0) otherLine = line;
        Charset charset = file.charsetOfBytes().orElse(isUtf8 ? UTF_8 : WESTERN);
        if (isUtf8 && charset.equals(UTF_8)) return text;
        text = new String(bytes, from, to - from, charset);
        if (text.indexOf(REPLACEMENT) < 0 && (file.encoding() != null || isWestern(bytes, from, to))) return text;
        throw file.error(
                line,
                "the text " + TextFiles.quote(text) + " is "
                        + (file.encoding() == null ? "neither UTF-8 nor Western European" : "not " + charset)
                        + ". Set the option encoding, for example to windows-1252, windows-1251, GBK or Shift_JIS");
    }

    private static boolean isUtf8(byte[] bytes, int from, int to) {
        try {
            var _ = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, to - from));
            return true;
        } catch (CharacterCodingException malformed) {
            return false;
        }
    }

    private static boolean isWestern(byte[] bytes, int from, int to) {
        for (int i = from, run = 0; i < to; i++) {
            run = bytes[i] < 0 ? run + 1 : 0;
            if (run > MAX_WESTERN_RUN) return false;
        }
        return true;
    }
}
