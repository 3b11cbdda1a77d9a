package io.mobula.data.text;

import io.mobula.api.spi.PrintableText;
import io.mobula.data.file.InputFile;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Divides text files for their survey, and quotes their values. */
public final class TextFiles {
    public static final int MAX_QUOTED_CHARS = 60;

    /** The end of a range that reaches the end of its file. */
    public static final long END = Long.MAX_VALUE;

    /**
     * The rows that begin after {@code from} and not after {@code to}. The range from 0 also has the first row. If the
     * file is not seekable, that range has all rows.
     */
    public record Range(InputFile file, long from, long to) implements Serializable {
        public long bytes() {
            return Math.min(to, file.bytes()) - from;
        }
    }

    private TextFiles() {}

    /** Ranges of equal size. */
    public static List<Range> ranges(InputFile file, long maxBytes) {
        boolean packed = file.name().toLowerCase(Locale.ROOT).endsWith(".gz");
        long count = packed ? 1 : Math.max(1, Math.ceilDiv(file.bytes(), maxBytes));
        long size = file.bytes() / count;
        var ranges = new ArrayList<Range>();
        for (long i = 0; i < count; i++) ranges.add(new Range(file, i * size, i + 1 == count ? END : (i + 1) * size));
        return ranges;
    }

    /** A value for a message. */
    public static String quote(String value) {
        String start = value.length() > MAX_QUOTED_CHARS ? value.substring(0, MAX_QUOTED_CHARS) + "…" : value;
        return "'" + PrintableText.of(start) + "'";
    }
}
