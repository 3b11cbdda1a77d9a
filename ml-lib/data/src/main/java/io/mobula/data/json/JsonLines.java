package io.mobula.data.json;

import io.mobula.data.text.TextFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads a file line by line, as bytes. */
final class JsonLines implements Closeable {
    private static final int MAX_DEPTH = 100;

    static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS) // Python and DuckDB write NaN
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(TextFile.MAX_ROW_BYTES)
                    .maxNestingDepth(MAX_DEPTH)
                    .build())
            .build();

    private final TextFile file;
    private final InputStream in;
    private byte[] buffer = new byte[1 << 16];
    private int limit;
    private long base;
    private int start;
    private int end;

    JsonLines(TextFile file, long offset) throws IOException {
        this.file = file;
        this.in = file.open(offset);
        this.base = offset;
    }

    /** Moves to the next line. Returns false at the end of the file. */
    boolean next() throws IOException {
        start = end;
        while (true) {
            while (end < limit) if (buffer[end++] == '\n') return true;
            if (start == 0 && limit == buffer.length) {
                if (limit >= TextFile.MAX_ROW_BYTES)
                    throw file.error("a line has more than " + (limit >> 20) + " MiB. Each row must have its own line");
                buffer = Arrays.copyOf(buffer, 2 * limit);
            }
            System.arraycopy(buffer, start, buffer, 0, limit - start);
            base += start;
            end = limit - start;
            start = 0;
            limit = end + in.readNBytes(buffer, end, buffer.length - end);
            if (limit == end) return end > 0;
        }
    }

    long start() {
        return base + start;
    }

    long end() {
        return base + end;
    }

    JsonParser parser() {
        return JSON.createParser(ObjectReadContext.empty(), buffer, start, end - start);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
