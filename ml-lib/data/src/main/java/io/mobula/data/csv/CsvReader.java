package io.mobula.data.csv;

import io.mobula.data.text.PlainCsv;
import io.mobula.data.text.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Cuts bytes into rows and cells, as RFC 4180 says. It also accepts any line end, spaces around cells, and quotes within
 * a cell that does not begin with one. It works on bytes, so that it knows where each row begins in the file.
 */
final class CsvReader implements Closeable {
    private static final int FIRST_BUFFER_BYTES = 1 << 16;
    private static final int PLAIN = 0;
    private static final int QUOTED = 1;
    private static final int ESCAPED = 2;

    private final TextFile file;
    private final Dialect dialect;
    private final CellDecoder decoder;
    private final InputStream in;
    private int maxRowBytes = TextFile.MAX_ROW_BYTES;
    private byte[] buffer = new byte[FIRST_BUFFER_BYTES];
    private int position;
    private int limit;
    private boolean atEnd;
    /** The place of the buffer's first byte in the file. */
    private long base;

    private long line;
    /** The start, the end and the kind of each cell of the current row. */
    private int[] cells = new int[48];

    private int width;
    private long rowOffset;
    private long rowLine;
    private boolean rowEnded;
    private @Nullable String rowFlaw;

    CsvReader(TextFile file, Dialect dialect, long offset, long line) throws IOException {
        this.file = file;
        this.dialect = dialect;
        this.decoder = new CellDecoder(file);
        this.in = file.open(offset);
        this.base = offset;
        this.line = line;
    }

    /** Makes longer rows fail. A reader that may have begun within quotes must not fill the memory. */
    void limitRows(int bytes) {
        maxRowBytes = bytes;
    }

    /** The place of the next row. */
    long offset() {
        return base + position;
    }

    /** The line of the next row. */
    long line() {
        return line;
    }

    CellDecoder decoder() {
        return decoder;
    }

    /** Moves behind the next line end, whether or not it lies within quotes. */
    void skipLine() throws IOException {
        while (true) {
            if (limit - position < 2 && !atEnd) fill();
            if (position == limit) return;
            byte next = buffer[position++];
            if (next == '\n' || (next == '\r' && (position == limit || buffer[position] != '\n'))) return;
        }
    }

    /** Returns null at the end of the file. */
    @Nullable
    CsvRow next() throws IOException {
        return advance() ? row() : null;
    }

    /** Moves to the next row, and leaves its cells as bytes. Returns false at the end of the file. */
    boolean advance() throws IOException {
        while (position < limit || !atEnd) {
            if (parse()) return true;
            fill();
        }
        return false;
    }

    private void fill() throws IOException {
        int kept = limit - position;
        if (kept >= maxRowBytes)
            throw file.error(
                    line, "the row has more than " + (maxRowBytes >> 20) + " MiB. Probably a quote is not closed");
        byte[] target = kept > buffer.length / 2 && buffer.length < maxRowBytes ? new byte[2 * buffer.length] : buffer;
        System.arraycopy(buffer, position, target, 0, kept);
        buffer = target;
        base += position;
        position = 0;
        limit = kept + in.readNBytes(buffer, kept, buffer.length - kept);
        atEnd = limit < buffer.length;
    }

    /** Returns false if the buffer ends before the row does. */
    private boolean parse() {
        byte[] bytes = buffer;
        int end = limit;
        int delimiter = dialect.delimiter();
        int quote = dialect.quote();
        int at = position;
        int count = 0;
        int breaks = 0;
        String flaw = null;
        for (; ; at++) {
            while (at < end && bytes[at] == ' ') at++;
            int kind = PLAIN;
            int from = at;
            int to = at;
            if (at < end && bytes[at] == quote) {
                kind = QUOTED;
                for (from = ++at; ; at++) {
                    if (at == end) {
                        if (!atEnd) return false;
                        throw file.error(
                                line,
                                "cell " + (count / 3 + 1) + " begins with a quote that is never closed. The file may be"
                                        + " cut off. If its quotes are ordinary text, set the option quote to none");
                    }
                    int following = at + 1 < end ? bytes[at + 1] : 0;
                    if (bytes[at] == quote) {
                        if (following != quote) break;
                        kind = ESCAPED;
                        at++;
                    } else if (bytes[at] == '\n' || (bytes[at] == '\r' && following != '\n')) breaks++;
                }
                to = at++;
            }
            int rest = at;
            while (at < end && bytes[at] != delimiter && bytes[at] != '\n' && bytes[at] != '\r') at++;
            int last = at;
            while (last > rest && bytes[last - 1] == ' ') last--;
            if (kind == PLAIN) to = last;
            else if (last > rest && flaw == null)
                flaw = "cell " + (count / 3 + 1) + " has text after its closing quote";
            if (count == cells.length) cells = Arrays.copyOf(cells, 2 * count);
            cells[count++] = from;
            cells[count++] = to;
            cells[count++] = kind;
            if (at == end || bytes[at] != delimiter) break;
        }
        if (at + 1 >= end && !atEnd) return false;
        boolean ended = at < end;
        if (ended) at += bytes[at] == '\r' && at + 1 < end && bytes[at + 1] == '\n' ? 2 : 1;
        width = count / 3;
        rowOffset = offset();
        rowLine = line;
        rowEnded = ended;
        rowFlaw = flaw;
        position = at;
        line += breaks + 1;
        return true;
    }

    /** The current row. */
    CsvRow row() {
        var texts = new ArrayList<@Nullable String>(width);
        boolean quoted = isAllQuoted();
        for (int i = 0; i < width; i++) texts.add(cell(i, quoted));
        return new CsvRow(rowOffset, offset(), rowLine, texts, quoted, rowEnded, rowFlaw);
    }

    long rowLine() {
        return rowLine;
    }

    /** Whether the current row has this many cells, no flaw, and a value. */
    boolean isRegular(int columns) {
        if (width != columns || rowFlaw != null) return false;
        for (int i = 0; i < 3 * width; i += 3) if (cells[i] < cells[i + 1]) return true;
        return false;
    }

    boolean isAllQuoted() {
        for (int i = 0; i < 3 * width; i += 3) if (cells[i + 2] == PLAIN) return false;
        return true;
    }

    /** @param quoted whether all cells of the row are in quotes */
    @Nullable
    String cell(int index, boolean quoted) {
        int i = 3 * index;
        if (cells[i] == cells[i + 1]) return cells[i + 2] == PLAIN || (quoted && dialect.quotesAll()) ? null : "";
        String text = decoder.decode(buffer, cells[i], cells[i + 1], rowLine);
        String quote = cells[i + 2] == ESCAPED ? Character.toString(dialect.quote()) : null;
        return quote == null ? text : text.replace(quote + quote, quote);
    }

    /** Copies the bytes of a cell, unless it is empty or must be decoded. */
    boolean tryToCopy(int index, PlainCsv out) throws IOException {
        int i = 3 * index;
        return cells[i] < cells[i + 1] && cells[i + 2] != ESCAPED && out.tryToAdd(buffer, cells[i], cells[i + 1]);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
